package dev.millrace.cli.run;

import dev.millrace.connect.plugin.Ends;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.pipeline.expiry.Trimming;
import dev.millrace.pipeline.plan.Plan;
import dev.millrace.rows.contract.end.EndType;
import dev.millrace.rows.contract.end.Trait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link Trimming} of a copy, and notes in its data folder whether it can continue.
 *
 * <p>A sink commits the rows of a file when that is finished, and can't continue an unfinished one. So the first pass of a copy into whole
 * files deletes the rows that the sink has read, and starts again from its source after an interruption. A later pass keeps its rows: the
 * files may have earlier ones that the source has lost. So does a copy whose source removes its files.
 */
public final class CopyTrimming implements RunStep {

    /** Exists until the first pass is through. It is empty as long as the topics have all rows of unfinished files. */
    private final Path firstPass;

    private final Path data;
    private final boolean isInterrupted;
    private final boolean begins;
    private @Nullable Trimming trimming;

    /** @param fresh whether the user has the copy start again */
    public CopyTrimming(Path data, boolean fresh) {
        this.data = data;
        this.firstPass = data.resolve(DataDirectory.FIRST_PASS);
        this.isInterrupted = !fresh && firstPass.toFile().length() > 0;
        this.begins = fresh || isInterrupted || !Files.exists(data.resolve(DataDirectory.LOG_FOLDER));
    }

    /** Returns whether the rows of an unfinished file are gone, so that the run needs {@link RunOptions#fresh}. */
    public boolean needsFreshStart() {
        return isInterrupted;
    }

    @Override
    public void onDeployed(RunningWorker worker, Plan plan) {
        Collection<Map<String, String>> parts = plan.configs().values();
        if (isWithinOneFile(parts, plan.ends())) {
            return;
        }
        boolean writesWholeFiles =
                parts.stream().anyMatch(part -> worker.plugins().has(part, Trait.WHOLE_FILES));
        if (writesWholeFiles && readsAgain(parts, plan.ends()) && begins && trimming == null) {
            note("");
        }
        trimming = Trimming.of(
                worker, plan.graph(), writesWholeFiles && Files.exists(firstPass) ? () -> note("trimmed") : null);
    }

    /** A source that waits in the middle of a table keeps its lock on the database's file, and so its sink from writing. */
    static boolean isWithinOneFile(Collection<Map<String, String>> parts, Ends ends) {
        List<String> files = parts.stream()
                .flatMap(part -> Stream.ofNullable(part.get(ends.of(part).urlSetting())))
                .flatMap(url -> ends.embedded(url, Path.of("")).stream())
                .map(EndType.Embedded::name)
                .toList();
        return Set.copyOf(files).size() < files.size();
    }

    static boolean readsAgain(Collection<Map<String, String>> parts, Ends ends) {
        return parts.stream()
                .noneMatch(part -> ends.source(part).obstacleToReload(part).isPresent());
    }

    @Override
    public void onTick() {
        if (trimming != null) {
            trimming.step();
        }
    }

    @Override
    public void onThrough() {
        try {
            Files.deleteIfExists(firstPass);
        } catch (IOException e) {
            throw DataDirectory.unusable(data, e);
        }
    }

    private void note(String text) {
        try {
            Files.writeString(
                    firstPass, text, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        } catch (IOException e) {
            throw DataDirectory.unusable(data, e);
        }
    }
}
