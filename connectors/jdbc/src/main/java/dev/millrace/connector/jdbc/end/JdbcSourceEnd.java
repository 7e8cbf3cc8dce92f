package dev.millrace.connector.jdbc.end;

import dev.millrace.connector.jdbc.database.ConnectionConfig;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sink.config.SinkSettings;
import dev.millrace.connector.jdbc.source.config.SourceSettings;
import dev.millrace.connector.jdbc.source.config.TableRules;
import dev.millrace.connector.jdbc.source.log.LogOptions;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.end.EndDraft;
import dev.millrace.rows.contract.end.KeyKind;
import dev.millrace.rows.contract.end.Peers;
import dev.millrace.rows.contract.end.SettingRole;
import dev.millrace.rows.contract.end.SourceEnd;
import dev.millrace.rows.contract.end.Topics;
import dev.millrace.rows.contract.end.Trait;
import dev.millrace.rows.contract.problem.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Tables of a database, each as a topic, with its primary key and exact values. */
public final class JdbcSourceEnd extends SourceEnd {

    /** Rows may be much larger than the megabyte that Kafka takes by default. Some hosted clusters allow no more than this. */
    private static final String RECORD_BYTES_MAX = Integer.toString(8 << 20);

    private static final String STAND_IN = "dev.millrace.connector.jdbc.confluent.ConfluentJdbcSourceConnector";
    private static final Map<String, String> KEYS = Map.of(
            "table.KEY.NAME",
            TABLE_KEY,
            SourceSettings.SNAPSHOT_MS,
            "snapshot",
            ConnectionConfig.URL,
            "url",
            SourceSettings.PATTERNS,
            "tables",
            SourceSettings.PK_FIELDS,
            "key",
            SourceSettings.CURSOR,
            "cursor",
            SourceSettings.HASH_KEY,
            HASH_KEY,
            LogOptions.PUBLICATION,
            "publication",
            LogOptions.FAILOVER,
            "failover",
            Mirror.ENABLE,
            "mirror");

    public JdbcSourceEnd() {
        super(JdbcUrls.TYPE, "dev.millrace.connector.jdbc.JdbcSourceConnector", KEYS);
    }

    @Override
    public void configure(EndDraft draft) {
        JdbcUrls.set(draft);
        boolean isQuery = isQuery(draft.config());
        draft.set(SourceSettings.TOPIC_PREFIX, isQuery ? draft.topic() : draft.topicPrefix(), "topic");
        if (!isQuery || !draft.values("tables").isEmpty()) {
            SelectedTables.configure(draft);
        }
        draft.set(SourceSettings.HASH_KEY, draft.value(HASH_KEY));
        draft.set(LogOptions.PUBLICATION, draft.value("publication"));
        if (draft.flag("failover")) {
            if (!draft.flag("mirror")) {
                throw draft.error("failover", "is for the replication slot of a mirror: set {mirror:}, or remove it");
            }
            draft.set(LogOptions.FAILOVER, "true");
        }
        draft.set(SourceSettings.MODE, "auto");
        if (draft.flag("follow")) {
            draft.set(SourceSettings.CURSOR, "", "follow"); // A missing cursor is a mistake at that line.
        }
        draft.set(SourceSettings.CURSOR, draft.value("cursor"));
        draft.set(SourceSettings.POLL_INTERVAL_MS, draft.flag("follow") ? "1000" : "-1", "follow");
        if (!isQuery || !draft.values("key").isEmpty()) {
            // The rows of a query without a key have no position at which a task could continue.
            draft.set(EXACTLY_ONCE, "required");
        }
        draft.set(SourceSettings.PK_MODE, "auto", "key");
        draft.values("key").forEach(column -> draft.add(SourceSettings.PK_FIELDS, column, "key"));
        draft.set(SourceSettings.GRANULARITY, "exact_local");
        draft.set(REQUEST_BYTES_MAX, RECORD_BYTES_MAX);
    }

    @Override
    public Optional<Text> meet(EndDraft source, EndDraft sink) {
        if (!(sink.end() instanceof JdbcSinkEnd)) {
            return Optional.empty();
        }
        boolean hasTables = !isQuery(source.config());
        // A transform may make keys of the fields, whose bytes would then change with a column's definition.
        if (hasTables
                && Boolean.parseBoolean(sink.get(SinkSettings.TABLE_DESCRIPTION))
                && !source.isGiven(TRANSFORMS)
                && source.topics().stream().anyMatch(sink::uses)) {
            source.set(SourceSettings.TABLE_DESCRIPTION, "true");
        }
        boolean sharesDatabase = JdbcUrls.database(source).equals(JdbcUrls.database(sink));
        if (sharesDatabase && hasTables) {
            SelectedTables.excludeTargets(source, sink);
        }
        return sharesDatabase && SelectedTables.includeTarget(source, sink)
                ? Optional.of(Text.format("choose another database, or a {table:} that the source does not read"))
                : Optional.empty();
    }

    @Override
    public void adapt(EndDraft draft, Peers peers) {
        // An expression needs each value in the type of its column.
        if (JdbcUrls.mixesTypes(draft)
                && draft.value("where") == null
                && draft.config().keySet().stream().noneMatch(name -> name.startsWith(TableRules.Kind.WHERE.prefix()))
                && peers.allReaders(sink -> JdbcSinkEnd.takesMixedTypes(sink, peers) && sink.value("where") == null)) {
            draft.set(SourceSettings.MIXED_TYPES, "true");
        }
        boolean readsChanges = !draft.get(SourceSettings.CURSOR).isEmpty() || !draft.has(Trait.FINITE);
        if (readsChanges && peers.takeRepeats()) {
            draft.set(SourceSettings.REPEATS, "true");
        }
        // Other targets get the text 0000-00-00. A reference may stand for the URL of any database.
        Optional<Dialect> dialect = JdbcUrls.dialect(draft.get(ConnectionConfig.URL));
        if (peers.traits().contains(Trait.REAL_DATES)
                && dialect.map(Dialect::hasZeroDates).orElse(true)) {
            draft.set(SourceSettings.GRANULARITY, "exact_local_zero_null");
        }
    }

    @Override
    public boolean describes(Map<String, String> config) {
        return super.describes(config) || STAND_IN.equals(config.get(CONNECTOR_CLASS));
    }

    @Override
    public Set<Trait> traits(Map<String, String> config) {
        Set<Trait> traits = JdbcUrls.traits(config);
        traits.add(Trait.STORED);
        traits.add(text(config, SourceSettings.POLL_INTERVAL_MS).equals("-1") ? Trait.FINITE : Trait.FOLLOWS);
        return traits;
    }

    @Override
    public List<Topics> topics(Map<String, String> config) {
        String prefix = text(config, SourceSettings.TOPIC_PREFIX);
        return isQuery(config) ? List.of(Topics.one(prefix)) : SelectedTables.topics(config, prefix);
    }

    @Override
    public List<String> settings(SettingRole role) {
        return switch (role) {
            case USER -> List.of(ConnectionConfig.USER);
            case PASSWORD -> List.of(ConnectionConfig.PASSWORD);
            case SELECTION ->
                List.of(
                        ConnectionConfig.USER,
                        SourceSettings.QUERY,
                        "catalog.pattern",
                        SourceSettings.SCHEMA_PATTERN,
                        SourceSettings.WHITELIST,
                        SourceSettings.INCLUDE_LIST,
                        LogOptions.PUBLICATION,
                        TableRules.Kind.WHERE.prefix());
            case POLL_INTERVAL -> List.of(SourceSettings.POLL_INTERVAL_MS);
            case REQUIRED_COLUMNS -> List.of(SourceSettings.REQUIRED_COLUMNS);
            case DEFINITIONS -> List.of(SourceSettings.TABLE_DEFINITIONS);
            default -> List.of();
        };
    }

    @Override
    public boolean masksMore(Map<String, String> before, Map<String, String> after, @Nullable String table) {
        // Rules of different tables must not be mixed, so any change counts for the source as a whole.
        return table == null
                ? TableRules.of(after).differInMasksFrom(TableRules.of(before))
                : TableRules.of(after)
                        .forName(table)
                        .maskMoreThan(TableRules.of(before).forName(table));
    }

    @Override
    public KeyKind keyKind(Map<String, String> config) {
        if (!text(config, SourceSettings.PK_FIELDS).isEmpty()) {
            return KeyKind.OPTIONAL;
        }
        boolean readsOnlyNewKeys = text(config, SourceSettings.MODE).equals("auto")
                && text(config, SourceSettings.CURSOR).isEmpty();
        return readsOnlyNewKeys ? KeyKind.UNIQUE : KeyKind.PRIMARY;
    }

    @Override
    public Optional<String> divide(EndDraft draft) {
        if (isQuery(draft.config()) || keyKind(draft.config()) != KeyKind.UNIQUE || !draft.has(Trait.FINITE)) {
            return Optional.of("only tables that are read once are divided");
        }
        draft.set(SourceSettings.SHARED, "true");
        return Optional.empty();
    }

    @Override
    public void prepare(Use use, Map<String, String> config) {
        String url = text(config, ConnectionConfig.URL);
        if (use != Use.SAMPLE && JdbcUrls.dialect(url).map(Dialect::padsText).orElse(url.contains("${"))) {
            config.put(SourceSettings.TABLE_DESCRIPTION, "true");
        }
    }

    @Override
    public Optional<String> obstacleToReload(Map<String, String> config) {
        return text(config, SourceSettings.TIMESTAMP_INITIAL).equals("-1")
                        || text(config, SourceSettings.TIMESTAMP_INITIAL_MS).equals("-1")
                ? Optional.of("it skips the rows from before its start: set its timestamp.initial to a time")
                : Optional.empty();
    }

    /** A table's name may contain dots, so each dot may end the schema. */
    @Override
    public Optional<Origin> originOf(Map<String, String> config, Map<String, ? extends @Nullable Object> partition) {
        if (!(partition.get("table") instanceof String table)) {
            return Optional.empty();
        }
        String format = text(config, SourceSettings.TOPIC_PREFIX)
                + config.getOrDefault(SourceSettings.TOPIC_FORMAT, "${table}").strip();
        String name = "main." + table;
        List<String> topics = new ArrayList<>();
        for (int dot = name.indexOf('.'); dot >= 0; dot = name.indexOf('.', dot + 1)) {
            String schema = name.substring(name.lastIndexOf('.', dot - 1) + 1, dot);
            topics.add(format.replace("${schema}", schema).replace("${table}", name.substring(dot + 1)));
        }
        return Optional.of(new Origin(table, topics, true));
    }

    @Override
    public boolean includesPosition(@Nullable String reached, String awaited) {
        LogPosition goal = LogPosition.parse(awaited)
                .orElseThrow(() -> new IllegalArgumentException(
                        "the position is no LSN such as 0/16B3748, and no list of GTIDs: take pg_current_wal_insert_lsn(), MySQL's"
                                + " @@gtid_executed or MariaDB's @@gtid_binlog_pos after your commit"));
        LogPosition own = reached == null ? null : LogPosition.parse(reached).orElse(null);
        if (own != null && own.kind() != goal.kind()) {
            throw new IllegalArgumentException("the position is of another kind of log: take one such as " + reached);
        }
        return own != null && own.includes(goal);
    }

    private static boolean isQuery(Map<String, String> config) {
        return config.containsKey(SourceSettings.QUERY) || config.containsKey(SourceSettings.QUERY_MASKED);
    }

    private static String text(Map<String, String> config, String setting) {
        return config.getOrDefault(setting, "").strip();
    }
}
