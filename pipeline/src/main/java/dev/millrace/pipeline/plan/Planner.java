package dev.millrace.pipeline.plan;

import dev.millrace.pipeline.declaration.Declaration;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.plan.shortform.ShortForm;
import java.util.Map;
import java.util.function.Predicate;

/** Makes the plan of a declaration. Reads and compiles the code of jobs, and reaches no server. */
public final class Planner {
    private Planner() {}

    /**
     * Plans all parts.
     *
     * @throws PipelineException with the place of the first mistake
     */
    public static Plan plan(Declaration declaration) {
        return plan(declaration, job -> true);
    }

    /**
     * Plans the connectors, and some of the jobs. The classes of the others may be missing.
     *
     * @throws PipelineException with the place of the first mistake
     */
    public static Plan plan(Declaration declaration, Predicate<String> jobs) {
        Pipeline pipeline = declaration.pipeline();
        return new Plan(
                pipeline == null ? declaration : Declaration.of(ShortForm.expand(pipeline, Map.of())), Map.of());
    }
}
