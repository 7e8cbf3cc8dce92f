package dev.millrace.broker.metadata.quorum;

import dev.millrace.broker.log.disk.Disk;
import java.io.IOException;
import java.util.regex.Pattern;

/** Tells which kind of metadata a node has, and replaces it atomically. Blocks on the disk. */
public final class MetadataDirectory {
    /** The log's directory in metadata.log.dir; the same as in Kafka. */
    public static final String NAME = SingleNodeMetadataLog.DIRECTORY;

    /** Only the log of a quorum has this file. */
    public static final String ELECTION_FILE = "quorum-state";

    /** The next content of the directory. Apache Kafka and the scan for partitions both pass over names with this ending. */
    public static final String STAGED = NAME + ".new-stray";

    /** Written by Kafka's format step. */
    public static final String BOOTSTRAP_FILE = "bootstrap.checkpoint";

    private static final String REPLACED = NAME + ".standalone-stray";

    /** The content of the directory. */
    public enum Content {
        /** No record yet: the node has to find its cluster. */
        NONE,
        /** The log of a standalone node: format 1. */
        STANDALONE,
        /** The log of a quorum, or the result of Kafka's format step. */
        QUORUM
    }

    private MetadataDirectory() {}

    /** Returns whether the node has been part of a quorum. Changes nothing. */
    public static boolean hasJoinedQuorum(Disk disk) throws IOException {
        return disk.exists(NAME + '/' + ELECTION_FILE) || isHalfReplaced(disk);
    }

    private static boolean isHalfReplaced(Disk disk) throws IOException {
        return !disk.exists(NAME) && disk.exists(STAGED + '/' + ELECTION_FILE);
    }

    /** Finishes an interrupted {@link #replaceWithStaged}, and returns the content. */
    public static Content recover(Disk disk) throws IOException {
        if (isHalfReplaced(disk)) {
            replaceWithStaged(disk);
        }
        if (has(disk, ".log")) {
            return hasJoinedQuorum(disk) ? Content.QUORUM : Content.STANDALONE;
        }
        return has(disk, ".checkpoint") || disk.exists(BOOTSTRAP_FILE) ? Content.QUORUM : Content.NONE;
    }

    private static boolean has(Disk disk, String suffix) throws IOException {
        return disk.list(NAME).stream()
                .anyMatch(entry -> entry.name().matches("[\\d-]+" + Pattern.quote(suffix)) && entry.sizeInBytes() > 0);
    }

    /** Creates {@link #STAGED}, empty. Its election file must be written last. */
    public static void stage(Disk disk) throws IOException {
        for (Disk.Entry entry : disk.list(STAGED)) {
            disk.delete(STAGED + '/' + entry.name());
        }
        disk.createDirectory(STAGED);
        disk.syncDirectory("");
    }

    /** Keeps the previous content under another name. */
    public static void replaceWithStaged(Disk disk) throws IOException {
        if (disk.exists(NAME)) {
            disk.rename(NAME, REPLACED);
            disk.syncDirectory("");
        }
        disk.rename(STAGED, NAME);
        disk.syncDirectory("");
    }
}
