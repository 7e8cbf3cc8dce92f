package dev.millrace.pipeline.plan;

import dev.millrace.connect.plugin.Ends;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.code.JobCode;
import dev.millrace.pipeline.declaration.Declaration;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.pipeline.plan.shortform.ShortForm;
import dev.millrace.pipeline.sql.Descriptions;
import dev.millrace.rows.contract.problem.Text;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Makes the plan of a declaration. Reads and compiles the code of jobs. Reaches no server, except for the columns that queries read. */
public final class Planner {

    private Planner() {}

    /**
     * Plans all parts of a declaration without queries.
     *
     * @throws PipelineException with the place of the first mistake
     */
    public static Plan plan(Declaration declaration, Ends ends) {
        return plan(declaration, ends, job -> true, Descriptions.NONE);
    }

    /**
     * Plans the connectors, and some of the jobs. The classes of the others may be missing, unless the short form or a query needs their topics.
     *
     * @throws PipelineException with the place of the first mistake
     */
    public static Plan plan(Declaration declaration, Ends ends, Predicate<String> wanted, Descriptions descriptions) {
        Pipeline typed = declaration.pipeline();
        if (typed == null) {
            return new Plan(declaration, ends, Map.of(), Input.CONTINUOUS);
        }
        boolean needsAll =
                !typed.shortForm().isEmpty() || declaration.queries().stream().anyMatch(wanted);
        Map<String, PlannedJob> jobs = javaJobs(typed, needsAll ? job -> true : wanted);
        if (needsAll && !declaration.queries().isEmpty()) {
            // Queries may read the results of the jobs in Java.
            var queries = SqlPlans.of(typed, new InputTables(typed, ends, jobs.values(), descriptions), jobs.values());
            typed = queries.pipeline();
            jobs = withQueries(typed, jobs, queries);
        }
        Map<String, JobTopics> topics = new LinkedHashMap<>();
        jobs.forEach((name, job) -> topics.put(name, job.inspection().topics()));
        Pipeline pipeline = ShortForm.expand(typed, ends, topics);
        jobs.keySet().removeIf(wanted.negate());
        jobs.replaceAll((name, job) -> job.in(pipeline));
        var plan = new Plan(Declaration.of(pipeline), ends, jobs, pipeline.finite() ? Input.FINITE : Input.CONTINUOUS);
        StartAfterCheck.require(plan.graph(), plan.declaration().connectors());
        return plan;
    }

    private static Map<String, PlannedJob> javaJobs(Pipeline pipeline, Predicate<String> wanted) {
        Map<String, PlannedJob> inJava = new LinkedHashMap<>();
        pipeline.jobs().forEach((name, job) -> {
            if (job.sql() == null && wanted.test(name)) {
                inJava.put(
                        name,
                        PlannedJob.of(
                                pipeline, name, withPlaceOfJob(pipeline, name, () -> JobCode.of(pipeline, name))));
            }
        });
        return inJava;
    }

    /** Returns all jobs in the order of the file. */
    private static Map<String, PlannedJob> withQueries(
            Pipeline pipeline, Map<String, PlannedJob> inJava, SqlPlans queries) {
        Map<String, PlannedJob> jobs = new LinkedHashMap<>();
        for (String name : pipeline.jobs().keySet()) {
            PlannedJob job = inJava.get(name);
            jobs.put(
                    name,
                    job != null
                            ? job
                            : PlannedJob.of(
                                    pipeline,
                                    name,
                                    queries.json(name),
                                    queries.wholeTopics(name),
                                    queries.code(name).code()));
        }
        return jobs;
    }

    /** Gives the place of a job to the mistakes in its code. */
    static <T> T withPlaceOfJob(Pipeline pipeline, String job, Supplier<T> packing) {
        try {
            return packing.get();
        } catch (PipelineException e) {
            // The errors of the compiler have places of their own.
            throw e.lines().size() > 1
                            || PipelineException.lineOf(e.problems().get(0)).isPresent()
                    ? e
                    : new PipelineException(Text.of(pipeline.places().at("jobs", job), ": " + e.getMessage()), e);
        }
    }
}
