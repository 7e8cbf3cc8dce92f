package dev.millrace.schemas.registry.log;

import java.util.List;

/** The entries that a command appends, all or none, and its answer once they are stored. */
public record Decision<T>(List<Entry> entries, T answer) {}
