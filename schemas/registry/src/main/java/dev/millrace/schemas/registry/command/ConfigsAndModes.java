package dev.millrace.schemas.registry.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.schemas.registry.entry.EntryWriter;
import dev.millrace.schemas.registry.entry.Key;
import dev.millrace.schemas.registry.error.ErrorCode;
import dev.millrace.schemas.registry.error.RegistryException;
import dev.millrace.schemas.registry.log.Decision;
import dev.millrace.schemas.registry.log.Entry;
import dev.millrace.schemas.registry.model.Config;
import dev.millrace.schemas.registry.model.Json;
import dev.millrace.schemas.registry.model.Mode;
import dev.millrace.schemas.registry.model.SchemaVersion;
import dev.millrace.schemas.registry.model.Subjects;
import dev.millrace.schemas.registry.model.Visibility;
import dev.millrace.schemas.registry.state.RegistryState;
import java.util.ArrayList;
import java.util.List;

/** Reads and decides configs and modes. A scope is a subject, or empty for the registry. */
public final class ConfigsAndModes {

    private final RegistryState state;
    private final Deletion deletion;

    ConfigsAndModes(RegistryState state) {
        this.state = state;
        this.deletion = new Deletion(state);
    }

    /** @param inherited whether the registry's settings fill in for those that the subject lacks */
    public Config config(String scope, boolean inherited) {
        return inherited ? state.config(scope) : ownConfig(scope, ErrorCode.SUBJECT_WITHOUT_CONFIG);
    }

    /** Returns the scope's own settings, and the level in force, which clients expect in every config. */
    private Config ownConfig(String scope, ErrorCode absent) {
        Config inForce = state.config(scope);
        if (scope.isEmpty()) {
            return inForce;
        }
        return state.ownConfig(scope)
                .orElseThrow(() -> notSet(absent, scope, "config"))
                .over(new Config(Json.object().put(Config.LEVEL, inForce.level().name())));
    }

    /** Answers with the scope's own config after the change. */
    public Decision<Config> updateConfig(String scope, ObjectNode changes) {
        Config config = state.ownConfig(scope).orElse(Config.EMPTY).updated(changes);
        Guards.requireWritable(state, scope);
        return new Decision<>(List.of(EntryWriter.config(scope, config)), config);
    }

    /** Answers with the config before the change. */
    public Decision<Config> deleteConfig(String scope) {
        Config config = ownConfig(scope, ErrorCode.SUBJECT_NOT_FOUND);
        Guards.requireWritable(state, scope);
        return new Decision<>(state.tombstones(Key.of(Key.Type.CONFIG, scope)), config);
    }

    /** @param inherited whether the answer is the mode in force, which may be the registry's */
    public Mode mode(String scope, boolean inherited) {
        return inherited ? state.mode(scope) : ownMode(scope, ErrorCode.SUBJECT_WITHOUT_MODE);
    }

    /** Returns the scope's own mode, unless the registry's overrides it. */
    private Mode ownMode(String scope, ErrorCode absent) {
        if (!scope.isEmpty() && state.ownMode(scope).isEmpty()) {
            throw notSet(absent, scope, "mode");
        }
        return state.mode(scope);
    }

    /**
     * Sets a mode. An import begins with an empty scope: live versions refuse it, and soft-deleted ones are removed.
     *
     * @param force whether an import may begin beside the versions that are there
     */
    public Decision<Mode> setMode(String scope, Mode mode, boolean force) {
        Subjects.requireWritable(scope);
        List<Entry> entries = new ArrayList<>();
        if (mode == Mode.IMPORT && state.mode(scope) != Mode.IMPORT && !force) {
            List<SchemaVersion> versions = state.versions().inScope(scope);
            if (!versions.stream().allMatch(SchemaVersion::deleted)) {
                throw new RegistryException(
                        ErrorCode.NOT_PERMITTED,
                        Guards.nameOf(scope)
                                + " has schemas, so an import can't begin: delete them, or add force=true");
            }
            deletion.requireUnreferenced(versions, Visibility.ALL);
            entries.addAll(deletion.tombstones(versions));
        }
        entries.add(EntryWriter.mode(scope, mode));
        return new Decision<>(entries, mode);
    }

    /** Answers with the mode before the change. */
    public Decision<Mode> deleteMode(String scope) {
        Mode mode = ownMode(scope, ErrorCode.SUBJECT_NOT_FOUND);
        Subjects.requireWritable(scope);
        return new Decision<>(state.tombstones(Key.of(Key.Type.MODE, scope)), mode);
    }

    private static RegistryException notSet(ErrorCode code, String subject, String setting) {
        return new RegistryException(
                code, Guards.nameOf(subject) + " has no " + setting + " of its own: the registry's applies");
    }
}
