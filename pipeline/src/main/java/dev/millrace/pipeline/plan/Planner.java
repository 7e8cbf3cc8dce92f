package dev.millrace.pipeline.plan;

import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.code.JobCode;
import dev.millrace.pipeline.declaration.Declaration;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.pipeline.plan.shortform.ShortForm;
import dev.millrace.pipeline.plan.shortform.ZeroDates;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Makes the plan of a declaration. Reads and compiles the code of jobs, and reaches no server. */
public final class Planner {
    private static final Pattern PLACED = Pattern.compile(".*\\.java:\\d+: ");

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
     * Plans the connectors, and some of the jobs. The classes of the others may be missing, unless the short form needs their topics.
     *
     * @throws PipelineException with the place of the first mistake
     */
    public static Plan plan(Declaration declaration, Predicate<String> wanted) {
        Pipeline typed = declaration.pipeline();
        if (typed == null) {
            return new Plan(declaration, Map.of(), Input.CONTINUOUS);
        }
        Map<String, PlannedJob> jobs = new LinkedHashMap<>();
        Map<String, JobTopics> topics = new LinkedHashMap<>();
        for (String name : typed.jobs().keySet()) {
            if (wanted.test(name) || !typed.shortForm().isEmpty()) {
                PlannedJob job = PlannedJob.of(typed, name, code(typed, name));
                jobs.put(name, job);
                topics.put(name, job.inspection().topics());
            }
        }
        Pipeline pipeline = ZeroDates.complete(typed, ShortForm.expand(typed, topics));
        jobs.keySet().removeIf(wanted.negate());
        jobs.replaceAll((name, job) -> job.in(pipeline));
        var plan = new Plan(Declaration.of(pipeline), jobs, pipeline.finite() ? Input.FINITE : Input.CONTINUOUS);
        StartAfterCheck.require(plan.graph(), plan.declaration().connectors());
        return plan;
    }

    private static JobCode code(Pipeline pipeline, String job) {
        try {
            return JobCode.of(pipeline, job);
        } catch (PipelineException e) {
            // The errors of the compiler have places of their own.
            throw e.lines().size() > 1 || PLACED.matcher(e.lines().get(0)).lookingAt()
                    ? e
                    : new PipelineException(pipeline.places().at("jobs", job) + ": " + e.getMessage(), e);
        }
    }
}
