package dev.millrace.connector.files.source.json.frame;

/** A record with the result of its reading. */
public record Parsed<T>(Frame frame, T value) {}
