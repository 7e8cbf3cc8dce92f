package dev.millrace.cli.run;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.declaration.PipelineFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The file of a run, and its data folder. */
record RunFile(RunOptions options, PipelineFile file, Path data) {

    static RunFile read(RunOptions options) {
        Path home = Path.of(System.getProperty("millrace.home", "."));
        PipelineFile file = PipelineFile.read(options.pipeline(), List.of(home.resolve("config/layouts")));
        String cluster = options.cluster() == null ? "" : options.cluster().bootstrapServers();
        Path usual = DataDirectory.defaultFor(file.name(), options.settings(), cluster, options.only());
        return new RunFile(
                options,
                file,
                requireNonNullElse(options.data(), options.workingFolder().resolve(usual)));
    }

    /** Returns the pipeline with the values of its variables. */
    Pipeline resolve() {
        Path directory = requireNonNull(file.file().toAbsolutePath().normalize().getParent());
        return file.resolve(
                options.settings(),
                Map.of("data.dir", data.toAbsolutePath().normalize().toString(), "pipeline.dir", directory.toString()));
    }
}
