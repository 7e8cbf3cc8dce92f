package dev.millrace.pipeline.plan.shortform;

import dev.millrace.pipeline.Bundled;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.declaration.PipelineFile;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.streams.plan.OutputKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Expands the text of a pipeline in the folder /p, with the jobs {@code sum}, {@code join}, {@code enrich} and {@code rank}. */
final class Expansion {

    private static final JobTopics SUM = new JobTopics(
            Set.of("orders"), List.of(), Set.of("sales-by-day"), Set.of(), Set.of(), false, Map.of(), Set.of(), false);
    private static final JobTopics JOIN = new JobTopics(
            Set.of("shop.lines"), List.of(), Set.of("joined"), Set.of(), Set.of(), false, Map.of(), Set.of(), false);

    private static final JobTopics ENRICH = new JobTopics(
            Set.of("orders"),
            List.of(),
            Set.of("rich-orders", "totals"),
            Set.of(),
            Set.of(),
            false,
            Map.of("rich-orders", OutputKeys.PARTITIONING, "totals", OutputKeys.TABLE),
            Set.of(),
            true);

    private static final JobTopics RANK = new JobTopics(
            Set.of("orders"),
            List.of(),
            Set.of("ranks"),
            Set.of(),
            Set.of(),
            false,
            Map.of("ranks", OutputKeys.REKEYED_TABLE),
            Set.of("orders"),
            false);

    private Expansion() {}

    static Pipeline of(Path folder, String yaml) throws IOException {
        return of(folder, yaml, Map.of("sum", SUM, "join", JOIN, "enrich", ENRICH, "rank", RANK));
    }

    static Pipeline of(Path folder, String yaml, Map<String, JobTopics> known) throws IOException {
        Path file =
                Files.writeString(Files.createDirectories(folder.resolve("job")).resolve(PipelineFile.NAME), yaml);
        Pipeline typed = PipelineFile.read(file, List.of()).resolve(Map.of(), Map.of("pipeline.dir", "/p"));
        Map<String, JobTopics> jobs = new HashMap<>(known);
        jobs.keySet().retainAll(typed.jobs().keySet());
        return ShortForm.expand(typed, Bundled.ENDS, jobs);
    }
}
