package dev.millrace.console.views;

import dev.millrace.console.ConsoleContext;
import dev.millrace.console.peers.Question;
import dev.millrace.pipeline.plan.Outline;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Asks a worker for the result of a view. The query only identifies it: the worker runs no SQL but that of its stored views. */
public record ViewQuestion(@Nullable String pipeline, int index, String query) implements Question<ViewResult> {

    @Override
    public Class<ViewResult> answerType() {
        return ViewResult.class;
    }

    @Override
    public ViewResult answer(ConsoleContext here) {
        return here.owners().deployments().stream()
                .filter(deployment -> Objects.equals(deployment.name(), pipeline))
                .flatMap(deployment -> Outline.of(deployment.annotations()).views().stream()
                        .skip(index)
                        .limit(1))
                .filter(view -> view.query().equals(query))
                .findFirst()
                .map(new ViewReader(here.worker())::read)
                .orElseGet(() -> ViewResult.absent("The worker with the database has not read this query yet"));
    }
}
