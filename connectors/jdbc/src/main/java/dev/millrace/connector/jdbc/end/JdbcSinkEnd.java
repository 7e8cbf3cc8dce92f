package dev.millrace.connector.jdbc.end;

import dev.millrace.connector.jdbc.database.ConnectionConfig;
import dev.millrace.connector.jdbc.sink.config.SinkSettings;
import dev.millrace.rows.connect.history.History;
import dev.millrace.rows.connect.verify.FormerRows;
import dev.millrace.rows.contract.end.EndDraft;
import dev.millrace.rows.contract.end.Peers;
import dev.millrace.rows.contract.end.SettingRole;
import dev.millrace.rows.contract.end.SinkEnd;
import dev.millrace.rows.contract.end.Topics;
import dev.millrace.rows.contract.end.Trait;
import dev.millrace.rows.contract.end.WriteMode;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Tables that are created and extended. Records with a key are upserted, and tombstones delete. */
public final class JdbcSinkEnd extends SinkEnd {

    public JdbcSinkEnd() {
        super(
                JdbcUrls.TYPE,
                "dev.millrace.connector.jdbc.JdbcSinkConnector",
                Map.of(
                        ConnectionConfig.URL,
                        "url",
                        SinkSettings.TABLE_NAME_FORMAT,
                        "table",
                        History.ENABLE,
                        "history"));
    }

    @Override
    public void configure(EndDraft draft) {
        JdbcUrls.set(draft);
        Optional<Path> file = JdbcUrls.fileUrl(draft.get(ConnectionConfig.URL))
                .map(url -> url.at(url.file()).file());
        if (file.map(Path::getParent).filter(draft::comesWithDataFolder).isEmpty()) {
            draft.set(SinkSettings.VALIDATE, "true");
        }
        draft.set(SinkSettings.TABLE_NAME_FORMAT, draft.value("table"));
        draft.set(SinkSettings.AUTO_CREATE, "true");
        draft.set(SinkSettings.AUTO_EVOLVE, "true");
        draft.set(SinkSettings.EVOLVE_REQUIRED, "true");
        draft.set(SinkSettings.TABLE_DESCRIPTION, "true");
        draft.set(SinkSettings.NULL_DEFAULT, "false");
        draft.set(SinkSettings.VALUE_COLUMN, "record_value");
        configureKeys(draft);
        draft.set(SinkSettings.OFFSET_RESET, "earliest");
        if (!draft.topics().stream().allMatch(Topics::isOne)) {
            // With the default, each new topic would make the sink close all partitions, and fetch each again.
            draft.set(
                    "consumer.override.partition.assignment.strategy",
                    "org.apache.kafka.clients.consumer.CooperativeStickyAssignor");
        }
    }

    private static void configureKeys(EndDraft draft) {
        draft.set(SinkSettings.PK_MODE, "auto");
        String keys = draft.get(SinkSettings.PK_MODE).strip().toLowerCase(Locale.ROOT);
        if (!keys.equals("none")) {
            draft.set(SinkSettings.INSERT_MODE, "upsert");
        }
        if (keys.equals("auto") || keys.equals("record_key")) {
            draft.set(SinkSettings.DELETE_ENABLED, "true");
        }
    }

    @Override
    public WriteMode mode(EndDraft draft) {
        if (draft.isGiven(SinkSettings.PK_MODE, SinkSettings.PK_FIELDS)) {
            return WriteMode.CUSTOM;
        }
        return draft.get(SinkSettings.INSERT_MODE).strip().equalsIgnoreCase("upsert")
                ? WriteMode.UPSERT
                : WriteMode.INSERT;
    }

    @Override
    public void adapt(EndDraft draft, Peers peers) {
        if (peers.entries().stream().anyMatch(entry -> entry.flag("mirror"))) {
            draft.set(FormerRows.SETTING, "true");
        }
        if (takesMixedTypes(draft, peers)) {
            draft.set(SinkSettings.MIXED_TYPES, "true");
        }
    }

    /** Returns whether a sink and a source of each of its topics have columns for values of any type. */
    static boolean takesMixedTypes(EndDraft sink, Peers peers) {
        List<EndDraft> sources = peers.entries().stream()
                .filter(entry -> entry.end() instanceof JdbcSourceEnd && JdbcUrls.mixesTypes(entry))
                .toList();
        return JdbcUrls.mixesTypes(sink)
                && sink.topics().stream().allMatch(topics -> sources.stream().anyMatch(source -> source.uses(topics)));
    }

    @Override
    public List<String> settings(SettingRole role) {
        return switch (role) {
            case USER -> List.of(ConnectionConfig.USER);
            case PASSWORD -> List.of(ConnectionConfig.PASSWORD);
            default -> List.of();
        };
    }

    /** The traits are those of the database, so they hold for any maker's sink with such a URL. */
    @Override
    public boolean describes(Map<String, String> config) {
        return super.describes(config) || type().takesUrl(config.getOrDefault(ConnectionConfig.URL, ""));
    }

    @Override
    public Set<Trait> traits(Map<String, String> config) {
        Set<Trait> traits = JdbcUrls.traits(config);
        traits.addAll(Set.of(Trait.TAKES_DEFINITIONS, Trait.NESTED_AS_JSON));
        return traits;
    }
}
