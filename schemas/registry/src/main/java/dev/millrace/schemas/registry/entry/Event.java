package dev.millrace.schemas.registry.entry;

import dev.millrace.schemas.registry.model.Config;
import dev.millrace.schemas.registry.model.Mode;
import dev.millrace.schemas.registry.model.SchemaVersion;
import dev.millrace.schemas.registry.model.VersionKey;

/** The meaning of an entry. */
public sealed interface Event {

    /** An event that holds until a later entry with its key replaces or removes it. */
    sealed interface Stored extends Event {
        Key key();
    }

    record VersionStored(SchemaVersion version) implements Stored {
        @Override
        public Key key() {
            return Key.of(version.key());
        }
    }

    record ConfigStored(String subject, Config config) implements Stored {
        @Override
        public Key key() {
            return Key.of(Key.Type.CONFIG, subject);
        }
    }

    record ModeStored(String subject, Mode mode) implements Stored {
        @Override
        public Key key() {
            return Key.of(Key.Type.MODE, subject);
        }
    }

    /** A tombstone. */
    record Removed(Key key) implements Event {}

    /** Soft-deletes the versions of a subject up to this one. */
    record SubjectDeleted(VersionKey upTo) implements Event {}

    /** Removes the soft-deleted versions of a subject or of a context. */
    record SubjectCleared(String subject) implements Event {}

    /** No new schema may get an id up to this one. */
    record IdsUsed(int maxId) implements Event {}

    /** An entry without meaning for this registry. */
    record Ignored() implements Event {}
}
