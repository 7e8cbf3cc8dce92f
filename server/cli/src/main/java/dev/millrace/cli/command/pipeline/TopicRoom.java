package dev.millrace.cli.command.pipeline;

import dev.millrace.cli.progress.Figures;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Compares the expected size of mirrors' topics with the free disk. The estimate is the size of their tables on the server.
 *
 * @param folder the one whose disk will have the topics
 */
record TopicRoom(long expectedBytes, long freeBytes, Path folder) {

    /** Changes that await compaction, and the rows of a later reading, may take as much again as the topics. */
    private static final int RESERVE_FACTOR = 2;

    /** @param folder need not exist yet */
    static TopicRoom in(Path folder, long expectedBytes) {
        Path existing = folder.toAbsolutePath();
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        return new TopicRoom(expectedBytes, existing.toFile().getUsableSpace(), folder);
    }

    String describe() {
        return "the mirrors' topics may take " + Figures.bytes(expectedBytes)
                + ", as their tables do on the server, and the disk of " + folder + " has " + Figures.bytes(freeBytes)
                + " free";
    }

    Optional<Problem> shortage() {
        return freeBytes / RESERVE_FACTOR >= expectedBytes
                ? Optional.empty()
                : Optional.of(
                        Problem.of(
                                Code.LOW_DISK,
                                describe()
                                        + "; a first load should find twice that size, and more for views: take a larger disk, or fewer tables"));
    }
}
