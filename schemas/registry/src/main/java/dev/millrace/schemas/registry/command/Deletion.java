package dev.millrace.schemas.registry.command;

import dev.millrace.schemas.registry.entry.EntryWriter;
import dev.millrace.schemas.registry.entry.Key;
import dev.millrace.schemas.registry.error.ErrorCode;
import dev.millrace.schemas.registry.error.RegistryException;
import dev.millrace.schemas.registry.log.Decision;
import dev.millrace.schemas.registry.log.Entry;
import dev.millrace.schemas.registry.model.SchemaVersion;
import dev.millrace.schemas.registry.model.VersionKey;
import dev.millrace.schemas.registry.model.Visibility;
import dev.millrace.schemas.registry.state.RegistryState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides deletes. A soft delete hides a version and keeps its id readable; a permanent delete can follow it. */
public final class Deletion {

    private final RegistryState state;

    Deletion(RegistryState state) {
        this.state = state;
    }

    /** Answers with the number of the version. */
    public Decision<Integer> deleteVersion(VersionKey key, boolean permanent) {
        SchemaVersion version = Guards.requireVersion(state, key, Visibility.ALL);
        if (version.deleted() && !permanent) {
            throw alreadyDeleted(ErrorCode.VERSION_SOFT_DELETED, version.key().toString());
        }
        Guards.requireWritable(state, key.subject());
        requireUnreferenced(List.of(version), Visibility.withDeleted(permanent));
        if (!permanent) {
            return new Decision<>(List.of(EntryWriter.version(version.softDeleted())), version.version());
        }
        if (!version.deleted()) {
            throw notYetDeleted(
                    ErrorCode.VERSION_NOT_SOFT_DELETED, version.key().toString());
        }
        List<Entry> entries = tombstones(List.of(version));
        if (state.versions().of(key.subject(), Visibility.ALL).size() == 1) {
            entries.addAll(settingsTombstones(key.subject()));
        }
        return new Decision<>(entries, version.version());
    }

    /** Answers with the numbers of the versions. */
    public Decision<List<Integer>> deleteSubject(String subject, boolean permanent) {
        List<SchemaVersion> all = Guards.requireSubject(state, subject, Visibility.ALL);
        List<SchemaVersion> live = state.versions().of(subject, Visibility.LIVE);
        if (live.isEmpty() && !permanent) {
            throw alreadyDeleted(ErrorCode.SUBJECT_SOFT_DELETED, "subject '" + subject + "'");
        }
        Guards.requireWritable(state, subject);
        List<SchemaVersion> affected = permanent ? all : live;
        requireUnreferenced(affected, Visibility.withDeleted(permanent));
        List<Integer> numbers = affected.stream().map(SchemaVersion::version).toList();
        if (!permanent) {
            // Compaction keeps only the last such entry, so it must cover the versions that earlier ones deleted.
            VersionKey highest = all.get(all.size() - 1).key();
            return new Decision<>(List.of(EntryWriter.subjectDeleted(highest)), numbers);
        }
        if (!live.isEmpty()) {
            throw notYetDeleted(ErrorCode.SUBJECT_NOT_SOFT_DELETED, "subject '" + subject + "'");
        }
        List<Entry> entries = tombstones(all);
        entries.addAll(settingsTombstones(subject));
        return new Decision<>(entries, numbers);
    }

    /** Refuses if a version other than these references one of them. */
    void requireUnreferenced(List<SchemaVersion> versions, Visibility referrers) {
        Set<VersionKey> keys = versions.stream().map(SchemaVersion::key).collect(Collectors.toSet());
        for (SchemaVersion version : versions) {
            Optional<SchemaVersion> referrer = state.versions()
                    .referrersOf(version.key())
                    .filter(other -> referrers.shows(other.deleted()) && !keys.contains(other.key()))
                    .findFirst();
            if (referrer.isPresent()) {
                throw new RegistryException(
                        ErrorCode.REFERENCE_EXISTS,
                        "A reference to " + version.key() + " exists in "
                                + referrer.get().key() + ": delete that first"
                                + (referrer.get().deleted() ? ", permanently" : ""));
            }
        }
    }

    /** Returns the entries that remove versions for good, and keep their ids from being used again. */
    List<Entry> tombstones(List<SchemaVersion> versions) {
        List<Entry> entries = new ArrayList<>();
        if (!versions.isEmpty()) {
            entries.add(EntryWriter.idsUsed(state.maxId()));
        }
        for (SchemaVersion version : versions) {
            entries.addAll(state.tombstones(Key.of(version.key())));
        }
        return entries;
    }

    private List<Entry> settingsTombstones(String subject) {
        List<Entry> entries = new ArrayList<>();
        if (state.ownMode(subject).isPresent()) {
            entries.addAll(state.tombstones(Key.of(Key.Type.MODE, subject)));
        }
        if (state.ownConfig(subject).isPresent()) {
            entries.addAll(state.tombstones(Key.of(Key.Type.CONFIG, subject)));
        }
        return entries;
    }

    private static RegistryException alreadyDeleted(ErrorCode code, String name) {
        return new RegistryException(
                code, "A soft delete of " + name + " has been done: add permanent=true to delete it for good");
    }

    private static RegistryException notYetDeleted(ErrorCode code, String name) {
        return new RegistryException(
                code, "A permanent delete of " + name + " needs a soft delete first: leave out permanent=true");
    }
}
