package dev.millrace.pipeline.plan;

import static java.util.Objects.requireNonNull;

import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.code.FunctionCode;
import dev.millrace.pipeline.code.JobCode;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.sql.JavaFunctions;
import dev.millrace.pipeline.sql.SqlJob;
import dev.millrace.sql.plan.UserFunction;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The code of a job in SQL, and the user's functions in it by their names. */
record QueryCode(JobCode code, Function<String, List<UserFunction>> functions) {

    /** @throws PipelineException with the place of the mistake */
    static QueryCode of(Pipeline pipeline, String job) {
        Path source = requireNonNull(pipeline.jobs().get(job)).source();
        if (source == null) {
            return new QueryCode(new JobCode(SqlJob.CLASS, List.of(), Map.of()), name -> List.of());
        }
        FunctionCode packed = Planner.withPlaceOfJob(pipeline, job, () -> FunctionCode.of(pipeline, job, source));
        var code = new JobCode(SqlJob.CLASS, packed.artifacts(), Map.of());
        try (URLClassLoader loader = code.loader()) {
            return new QueryCode(code, new JavaFunctions(loader).declare(packed.classes(), packed.version()));
        } catch (PipelineException e) {
            throw pipeline.places().place("jobs", job).child("functions").error(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw new UncheckedIOException("The jars of job " + job + " can't be closed", e);
        }
    }
}
