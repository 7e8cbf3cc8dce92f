package dev.millrace.cli.starter;

import dev.millrace.connect.plugin.Ends;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.declaration.Declaration;
import dev.millrace.pipeline.declaration.PipelineFile;
import dev.millrace.pipeline.plan.Plan;
import dev.millrace.pipeline.plan.Planner;
import dev.millrace.rows.contract.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The file of a generated pipeline while a command uses it. The user never sees it, so mistakes are told by their arguments. */
public final class TemporaryPipeline implements AutoCloseable {

    private final GeneratedPipeline pipeline;
    private final ArgumentWords words;
    private final Path file;

    /** @param sourceArgument the name that the command's help has for the data to read */
    public TemporaryPipeline(GeneratedPipeline pipeline, String sourceArgument) throws IOException {
        this.pipeline = pipeline;

        this.file = Files.createTempFile("millrace-", ".yaml");
        this.words = new ArgumentWords(file, pipeline, sourceArgument);
        file.toFile().deleteOnExit();
        Files.writeString(file, pipeline.yaml());
    }

    public Path file() {
        return file;
    }

    /** @throws PipelineException with the argument that is wrong */
    public Plan plan(Ends ends) {
        try {
            return Planner.plan(
                    Declaration.of(PipelineFile.read(file, List.of()).resolve(pipeline.passwords(), Map.of())), ends);
        } catch (PipelineException e) {
            throw byArguments(e);
        }
    }

    /** Returns a mistake with arguments and options in place of lines and keys. */
    public PipelineException byArguments(PipelineException mistake) {
        return new PipelineException(
                mistake.problems().stream().map(this::byArguments).toList());
    }

    public Problem byArguments(Problem problem) {
        return words.apply(problem);
    }

    @Override
    public void close() throws IOException {
        Files.deleteIfExists(file);
    }
}
