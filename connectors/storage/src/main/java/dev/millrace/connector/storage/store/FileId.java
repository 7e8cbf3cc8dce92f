package dev.millrace.connector.storage.store;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a file independent of its name and contents. An inode is not enough: the file system reuses it soon after the
 * file is deleted.
 *
 * @param inode empty if the system has none
 * @param bornNs the time of creation
 * @param isBornKnown false if the file system has no creation times; {@code bornNs} is then the time of a change
 */
public record FileId(String inode, long bornNs, boolean isBornKnown) {

    public static final FileId NONE = new FileId("", 0, false);

    private static final char BORN = '@';

    /**
     * Parses an id.
     *
     * @param text the result of {@link #toString}
     */
    public static FileId parse(String text) {
        int born = text.indexOf(BORN);
        return born < 0 ? NONE : new FileId(text.substring(0, born), Long.parseLong(text.substring(born + 1)), true);
    }

    public boolean isKnown() {
        return !inode.isEmpty();
    }

    /** Returns whether this current id and an earlier one belong to the same file. */
    public boolean isSameFile(FileId earlier) {
        return isKnown() && inode.equals(earlier.inode) && (bornNs == earlier.bornNs || !isBornKnown);
    }

    /** Ignores whether creation times are known: that is found out at each look, and can change for a file that doesn't. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FileId id && inode.equals(id.inode) && bornNs == id.bornNs;
    }

    @Override
    public int hashCode() {
        return Objects.hash(inode, bornNs);
    }

    @Override
    public String toString() {
        return isKnown() ? inode + BORN + bornNs : "";
    }
}
