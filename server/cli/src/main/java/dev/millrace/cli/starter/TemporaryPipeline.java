package dev.millrace.cli.starter;

import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.declaration.Declaration;
import dev.millrace.pipeline.declaration.PipelineFile;
import dev.millrace.pipeline.graph.ShortFormWords;
import dev.millrace.pipeline.plan.Plan;
import dev.millrace.pipeline.plan.Planner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The file of a generated pipeline while a command uses it. The user never sees it, so mistakes are told by their arguments. */
public final class TemporaryPipeline implements AutoCloseable {

    private static final List<String> OPTIONS = List.of("tables", "table", "key", "where", "follow", "cursor");
    private static final Pattern KEY_WITH_OPTION =
            Pattern.compile("(?<= )(" + String.join("|", OPTIONS) + "):(?=\\s|$)");

    /** A second remedy, which only a pipeline file can follow. */
    private static final Pattern OTHER_KEY = Pattern.compile(", or [^,]* (config|type|from):$");

    private static final Pattern TASK = Pattern.compile("(task|connector) \\S+ failed: ");
    private static final Pattern PART = Pattern.compile("(?<![^ ])(sources|sinks)\\.\\w+(?:\\.(\\w+))?");

    private final GeneratedPipeline pipeline;
    private final String sourceArgument;
    private final Path file;

    /** @param sourceArgument the name that the command's help has for the data to read */
    public TemporaryPipeline(GeneratedPipeline pipeline, String sourceArgument) throws IOException {
        this.pipeline = pipeline;
        this.sourceArgument = sourceArgument;
        this.file = Files.createTempFile("millrace-", ".yaml");
        file.toFile().deleteOnExit();
        Files.writeString(file, pipeline.yaml());
    }

    public Path file() {
        return file;
    }

    /** @throws PipelineException with the argument that is wrong */
    public Plan plan() {
        try {
            return Planner.plan(
                    Declaration.of(PipelineFile.read(file, List.of()).resolve(pipeline.passwords(), Map.of())));
        } catch (PipelineException e) {
            throw byArguments(e);
        }
    }

    /** Returns a mistake with arguments and options in place of lines and keys. */
    public PipelineException byArguments(PipelineException mistake) {
        return new PipelineException(
                mistake.lines().stream().map(this::byArguments).toList());
    }

    private String byArguments(String line) {
        if (!line.startsWith(file.toString())) {
            return TASK.matcher(line).lookingAt() ? ofTask(line) : line;
        }
        String text = line.substring(file.toString().length()).replaceFirst("^(:\\d+)?: ", "");
        text = text.replaceFirst("^connector " + pipeline.name() + "-(target|sink): ", "TO: ");
        text = OTHER_KEY.matcher(text).replaceFirst("");
        text = KEY_WITH_OPTION.matcher(text).replaceAll("--$1");
        String typeOption = text.startsWith("sinks") ? "--to-type" : "--from-type";
        return PART.matcher(text).replaceAll(this::argument).replace("add type:", "add " + typeOption);
    }

    private static String ofTask(String failure) {
        return KEY_WITH_OPTION
                .matcher(failure)
                .replaceAll("--$1")
                .replace(ShortFormWords.TOLERANCE, ShortFormWords.TOLERANCE + " (in the file of --save)");
    }

    private String argument(MatchResult part) {
        if (part.group(2) != null && OPTIONS.contains(part.group(2))) {
            return "--" + part.group(2);
        }
        return part.group(1).equals("sources") ? sourceArgument : "TO";
    }

    @Override
    public void close() throws IOException {
        Files.deleteIfExists(file);
    }
}
