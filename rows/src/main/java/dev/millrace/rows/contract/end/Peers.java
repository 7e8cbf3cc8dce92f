package dev.millrace.rows.contract.end;

import java.util.List;
import java.util.Set;

/**
 * The parts on the other side of an entry's topics: the readers of a source, or the writers of a sink.
 *
 * @param drafts those that are sources or sinks of the short form
 * @param all the declared traits that each has, including jobs and other programs
 * @param any the traits that at least one has declared. For readers, it also has the results of {@link ConnectorEnd#traits}
 */
public record Peers(List<EndDraft> drafts, Set<Trait> all, Set<Trait> any) {}
