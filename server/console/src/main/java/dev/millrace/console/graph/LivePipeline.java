package dev.millrace.console.graph;

import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.verdict.TableVerdict;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A pipeline or other deployment as its workers run it.
 *
 * @param name null for the connectors that belong to none
 * @param local whether it has no history, as that of a run
 * @param parts in their {@link Part#ORDER}
 * @param views with their passwords
 * @param tables the verdicts on its tables, the worst first
 */
public record LivePipeline(
        @Nullable String name, boolean local, List<Part> parts, List<Pipeline.View> views, List<TableVerdict> tables) {

    /** Returns the pipeline with the messages of errors and warnings of these parts only. */
    public LivePipeline withMessagesOf(Predicate<Part> shown) {
        return new LivePipeline(
                name,
                local,
                parts.stream()
                        .map(part -> shown.test(part) ? part : part.withoutMessages())
                        .toList(),
                views,
                tables);
    }

    /** Leaves out the views. */
    @Override
    public String toString() {
        return name + " " + parts;
    }
}
