package dev.millrace.schemas.registry.state;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.millrace.schemas.registry.entry.EntryReader;
import dev.millrace.schemas.registry.entry.Event;
import dev.millrace.schemas.registry.entry.Key;
import dev.millrace.schemas.registry.log.Entry;
import dev.millrace.schemas.registry.model.Config;
import dev.millrace.schemas.registry.model.Json;
import dev.millrace.schemas.registry.model.Mode;
import dev.millrace.schemas.registry.model.SchemaVersion;
import dev.millrace.schemas.registry.model.Subjects;
import dev.millrace.schemas.registry.model.VersionKey;
import dev.millrace.schemas.registry.model.Visibility;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Owns all that the registry's topic says. {@link #apply} is the only method that changes it. The log keeps calls from overlapping. */
public final class RegistryState {

    private static final Logger LOG = LoggerFactory.getLogger(RegistryState.class);

    /** The scope of the config and mode that Confluent's registry applies to all contexts. */
    private static final String ALL_CONTEXTS = ":.__GLOBAL:";

    private final Versions versions = new Versions();
    private final Map<String, Config> configs = new HashMap<>();
    private final Map<String, Mode> modes = new HashMap<>();
    private final KeySpellings spellings = new KeySpellings();
    private int maxId;

    public void apply(Entry entry) {
        Event event = EntryReader.read(entry);
        if (event instanceof Event.Stored stored) {
            spellings.add(stored.key(), entry.key());
        }
        if (event instanceof Event.VersionStored stored) {
            store(stored.version());
        } else if (event instanceof Event.ConfigStored stored) {
            configs.put(stored.subject(), stored.config());
        } else if (event instanceof Event.ModeStored stored) {
            modes.put(stored.subject(), stored.mode());
        } else if (event instanceof Event.Removed removed) {
            spellings.remove(removed.key(), entry.key());
            remove(removed.key());
        } else if (event instanceof Event.SubjectDeleted deleted) {
            softDelete(deleted.upTo());
        } else if (event instanceof Event.SubjectCleared cleared) {
            clear(cleared.subject());
        } else if (event instanceof Event.IdsUsed used) {
            maxId = Math.max(maxId, used.maxId());
        }
    }

    private void store(SchemaVersion version) {
        String context = Subjects.context(version.subject());
        SchemaVersion holder =
                versions.withId(context, version.id()).findFirst().orElse(version);
        if (!isSameText(holder.definition().text(), version.definition().text())) {
            LOG.warn(
                    "Skipped a schema whose id belongs to another: subject={} version={} id={}",
                    version.subject(),
                    version.version(),
                    version.id());
            return;
        }
        versions.put(version);
        if (context.equals(Subjects.DEFAULT_CONTEXT)) {
            maxId = Math.max(maxId, version.id());
        }
    }

    /** Karapace sorts the keys of a schema's JSON when it rewrites an entry. */
    private static boolean isSameText(String one, String other) {
        try {
            return one.equals(other) || Json.read(one).equals(Json.read(other));
        } catch (JsonProcessingException notJson) {
            return false;
        }
    }

    private void remove(Key key) {
        switch (key.type()) {
            case SCHEMA -> versions.remove(new VersionKey(key.subject(), key.version()));
            case CONFIG -> configs.remove(key.subject());
            case MODE -> modes.remove(key.subject());
            default -> {} // The other entries are commands, and a tombstone does not undo them.
        }
    }

    private void softDelete(VersionKey upTo) {
        for (SchemaVersion version : versions.of(upTo.subject(), Visibility.LIVE)) {
            if (version.version() <= upTo.version()) {
                versions.put(version.softDeleted());
            }
        }
    }

    private void clear(String scope) {
        for (SchemaVersion version : versions.inScope(scope)) {
            if (version.deleted()) {
                versions.remove(version.key());
            }
        }
    }

    public Versions versions() {
        return versions;
    }

    /** Returns the highest id that the default context has ever had. */
    public int maxId() {
        return maxId;
    }

    /** Returns the tombstones that remove a key for good. */
    public List<Entry> tombstones(Key key) {
        return spellings.tombstones(key);
    }

    public Optional<Config> ownConfig(String scope) {
        return Optional.ofNullable(configs.get(scope));
    }

    /** Returns the config in force: the subject's settings over those of its context. */
    public Config config(String subject) {
        Config config = Config.DEFAULT;
        for (String scope : scopes(subject)) {
            config = configs.getOrDefault(scope, Config.EMPTY).over(config);
        }
        return config;
    }

    public Optional<Mode> ownMode(String scope) {
        return Optional.ofNullable(modes.get(scope));
    }

    /** Returns the mode in force. */
    public Mode mode(String subject) {
        Mode mode = Mode.READWRITE;
        for (String scope : scopes(subject)) {
            mode = mode == Mode.READONLY_OVERRIDE ? mode : modes.getOrDefault(scope, mode);
        }
        return mode;
    }

    /** Returns the scopes whose settings reach a subject, the widest first. */
    private static List<String> scopes(String subject) {
        return List.of(ALL_CONTEXTS, Subjects.context(subject), subject);
    }
}
