package dev.millrace.schemas.registry.model;

/** Names a version of a subject. Ordered by subject, then by version. */
public record VersionKey(String subject, int version) implements Comparable<VersionKey> {

    /** Stands for the highest version that is not deleted. */
    public static final int LATEST = -1;

    /** Returns a key before all versions of the subject. */
    public static VersionKey first(String subject) {
        return new VersionKey(subject, 0);
    }

    /** Returns the last possible key of the subject. */
    public static VersionKey last(String subject) {
        return new VersionKey(subject, Integer.MAX_VALUE);
    }

    @Override
    public int compareTo(VersionKey other) {
        int bySubject = subject.compareTo(other.subject);
        return bySubject != 0 ? bySubject : Integer.compare(version, other.version);
    }

    @Override
    public String toString() {
        return (version == LATEST ? "the latest version" : "version " + version) + " of subject '" + subject + "'";
    }
}
