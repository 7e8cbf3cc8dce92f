package dev.millrace.schemas.registry.command;

import dev.millrace.schemas.registry.error.ErrorCode;
import dev.millrace.schemas.registry.error.RegistryException;
import dev.millrace.schemas.registry.model.Mode;
import dev.millrace.schemas.registry.model.SchemaVersion;
import dev.millrace.schemas.registry.model.Subjects;
import dev.millrace.schemas.registry.model.VersionKey;
import dev.millrace.schemas.registry.model.Visibility;
import dev.millrace.schemas.registry.state.RegistryState;
import java.util.List;

/** The checks that several commands and queries begin with. */
final class Guards {

    private Guards() {}

    static void requireWritable(RegistryState state, String subject) {
        Subjects.requireWritable(subject);
        Mode mode = state.mode(subject);
        if (mode.isReadOnly()) {
            throw new RegistryException(
                    ErrorCode.NOT_PERMITTED,
                    nameOf(subject) + " is in read-only mode (" + mode + "): set the mode to READWRITE first");
        }
    }

    /** Returns the visible versions of a subject that has some. */
    static List<SchemaVersion> requireSubject(RegistryState state, String subject, Visibility visibility) {
        List<SchemaVersion> versions = state.versions().of(subject, visibility);
        if (versions.isEmpty()) {
            throw new RegistryException(ErrorCode.SUBJECT_NOT_FOUND, nameOf(subject) + " not found.");
        }
        return versions;
    }

    static SchemaVersion requireVersion(RegistryState state, VersionKey key, Visibility visibility) {
        return state.versions().get(key, visibility).orElseThrow(() -> {
            requireSubject(state, key.subject(), visibility);
            return versionNotFound(key);
        });
    }

    static RegistryException versionNotFound(VersionKey key) {
        return new RegistryException(ErrorCode.VERSION_NOT_FOUND, "Version " + key.version() + " not found.");
    }

    /** Returns the start of a sentence about a subject, or about the registry for the empty scope. */
    static String nameOf(String scope) {
        return scope.isEmpty() ? "The registry" : "Subject '" + scope + "'";
    }
}
