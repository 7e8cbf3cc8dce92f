package dev.millrace.connector.jdbc.source.table;

import dev.millrace.connector.jdbc.source.config.SourceConfig;
import dev.millrace.connector.jdbc.source.config.SourceSettings;
import dev.millrace.connector.jdbc.source.config.TopicNames;
import dev.millrace.connector.jdbc.source.config.TopicNames.Form;
import dev.millrace.connector.jdbc.source.config.TopicNames.Topic;
import dev.millrace.connector.jdbc.source.query.QualifiedName;
import dev.millrace.connector.jdbc.source.query.Relation;
import dev.millrace.connector.jdbc.source.query.Relations;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.connector.support.SettingException;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.TableHeader;
import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the topic of each table once, and stores it as a {@link TopicClaim}. A claim outlasts its table, so a name that comes back finds its
 * topic again. Claims are stored by the topic's target, so no two tables of a source get one target. One thread.
 */
public final class TableTopics {

    private final SourceConfig config;
    private final TopicNames names;
    private final Relations relations;
    private final OffsetStorageReader offsets;

    /** By target. */
    private final Map<String, TopicClaim> claims = new HashMap<>();

    private final Map<String, SourceEvent.Offset> unstored = new LinkedHashMap<>();
    private final List<String> renamed = new ArrayList<>();

    /** False where users name the topics by the format alone, as with other products' sources. Tables with one topic are then refused. */
    private final boolean chooses;

    public TableTopics(SourceConfig config, Relations relations, OffsetStorageReader offsets) {
        this.config = config;
        this.names = config.topics;
        this.relations = relations;
        this.offsets = offsets;
        this.chooses = names.keepsNames() || config.isMirror;
    }

    /**
     * Returns all tables that the settings select, with their topics.
     *
     * @throws SettingException for tables that would share a topic
     */
    public List<SourceRelation> of(Inheritance selection) {
        List<QualifiedName> tables = selection.tables();
        if (!chooses) {
            claims.clear();
        }
        if (names.hasTopicPerTable()) {
            load(tables);
            tables.stream()
                    .collect(Collectors.groupingBy(
                            table -> names.target(table, Form.PLAIN), LinkedHashMap::new, Collectors.toList()))
                    .values()
                    .stream()
                    .sorted(Comparator.comparingInt(List::size)) // The table a_b gets its target before a.b.
                    .forEach(this::settle);
        }
        return tables.stream()
                .map(table -> new SourceRelation(table, topicOf(table), () -> selection.relationOf(table)))
                .toList();
    }

    /** Returns the topic of a table that may have gone, and claims none. */
    public Topic claimedTopic(QualifiedName table) {
        load(List.of(table));
        return topicOf(table);
    }

    public SourceRelation ofQuery(String query) {
        return new SourceRelation(null, new Topic(names.prefix(), null, ""), () -> relations.ofQuery(query));
    }

    /** Returns a table's name as the subject of a problem. */
    Term term(QualifiedName table) {
        return Term.table(topicOf(table).name()).as(table.toString());
    }

    /** Returns the offsets of the claims that have changed since the last call. They must be stored before their tables' rows. */
    public List<SourceEvent.Offset> takeChanges() {
        List<SourceEvent.Offset> changes = List.copyOf(unstored.values());
        if (!renamed.isEmpty()) {
            Code.TABLE_MISMATCH.warn(
                    "Tables that have or had namesakes get longer names for their topics, and for targets that can't tell them apart: {}.",
                    TableDiscovery.listed(renamed));
        }
        renamed.clear();
        unstored.clear();
        return changes;
    }

    /**
     * Returns the planner of a table's records. A mirrored table that has lost its primary key, as during a restore, keeps that as
     * their key while it tells the rows apart.
     */
    public ScanPlanner planner(SourceRelation source) {
        QualifiedName table = source.table();
        Relation relation = source.relation().get();
        return new ScanPlanner(config, table, relation, table == null ? List.of() : lostKey(table, relation));
    }

    /** Returns the name that a table had before a change of its letter case; null without such a change. */
    @Nullable
    TableName formerName(QualifiedName table) {
        TopicClaim claim = claim(table, Objects.requireNonNullElse(formOf(table), Form.PLAIN));
        TableName first = claim == null ? table.name() : claim.first();
        return !first.equals(table.name()) && differInCaseOnly(first, table.name()) ? first : null;
    }

    private List<String> lostKey(QualifiedName table, Relation relation) {
        Form form = Objects.requireNonNullElse(formOf(table), Form.PLAIN);
        TopicClaim claim = claim(table, form);
        if (claim != null && relation.primaryKey().isEmpty() && relations.isUnique(relation, claim.key())) {
            return claim.key();
        }
        if (claim != null && config.isMirror) {
            put(table, form, claim.with(table, relation.primaryKey()));
        }
        return List.of();
    }

    private void load(List<QualifiedName> tables) {
        Map<Map<String, String>, String> targets = new HashMap<>();
        tables.stream()
                .filter(table -> formOf(table) == null)
                .flatMap(table -> Stream.of(Form.values()).map(form -> names.target(table, form)))
                .forEach(target -> targets.put(Mirror.claimPartition(target), target));
        if (!targets.isEmpty()) {
            offsets.offsets(targets.keySet()).forEach((partition, offset) -> {
                if (offset != null) {
                    claims.putIfAbsent(targets.get(partition), TopicClaim.of(offset));
                }
            });
        }
    }

    /** Gives a topic to each of some tables with the same plain target. */
    private void settle(List<QualifiedName> rivals) {
        rivals.forEach(table -> takeOver(table, rivals));
        List<QualifiedName> open =
                rivals.stream().filter(table -> formOf(table) == null).toList();
        var earlier = new EarlierTopics(config, relations, offsets);
        if (chooses && !open.isEmpty() && (rivals.size() > 1 || config.isMirror)) {
            earlier.of(open, (table, form) -> claim(table, form) == null).forEach(this::claimFor);
            earlier.inOtherCase(rivals, table -> formOf(table) == null && claim(table, Form.PLAIN) == null)
                    .ifPresent(claim -> put(rivals.get(0), Form.PLAIN, claim));
        }
        for (QualifiedName table : open) {
            if (formOf(table) == null) {
                choose(
                        table,
                        rivals,
                        form -> claim(table, form) == null && !(config.isMirror && earlier.wasWritten(table, form)));
            }
        }
    }

    /** Passes a topic on to the table that stands for its holder now. */
    private void takeOver(QualifiedName table, List<QualifiedName> rivals) {
        // Sinks subscribe to the plain topics of the tables that the settings name.
        boolean isNamed = config.tables.namesEach();
        for (Form form : Form.values()) {
            TopicClaim claim = claim(table, form);
            if (claim == null || claim.holder().equals(table.name())) {
                continue;
            }
            boolean isVacant = rivals.stream().noneMatch(rival -> rival.name().equals(claim.holder()));
            boolean isSuccessor;
            if (differInCaseOnly(claim.holder(), table.name())) {
                isSuccessor = isVacant && formOf(table) == null;
            } else {
                boolean isMeant = formOf(table) == null || config.tables.namesSchemaOf(table);
                isSuccessor =
                        claim.first().equals(table.name()) || (isNamed && form == Form.PLAIN && isVacant && isMeant);
            }
            if (isSuccessor) {
                put(table, form, claim.with(table, claim.key()));
            }
        }
        if (isNamed && rivals.size() == 1 && claim(table, Form.PLAIN) == null) {
            claimFor(table, Form.PLAIN);
        }
    }

    private void choose(QualifiedName table, List<QualifiedName> rivals, Predicate<Form> isFree) {
        Form form = (chooses ? formsFor(table, rivals) : Stream.of(Form.PLAIN))
                .filter(isFree)
                .findFirst()
                .orElseThrow(() -> SettingException.of(
                        SourceSettings.TOPIC_FORMAT,
                        "tables {} would share the topic {}; set {topic.name.format} to ${schema}.${table}, or leave one table out",
                        rivals.stream().map(QualifiedName::toString).collect(Collectors.joining(" and ")),
                        topicOf(table).name()));
        claimFor(table, form);
        if (form != Form.PLAIN && form != Form.WITH_HASH && config.owns(table)) {
            renamed.add(table + " as " + topicOf(table).name());
        }
    }

    /** Returns the forms that keep a table's target apart from those of its rivals, the best first. */
    private Stream<Form> formsFor(QualifiedName table, List<QualifiedName> rivals) {
        if (rivals.stream().anyMatch(rival -> differInCaseOnly(rival.name(), table.name()) && formOf(rival) != null)) {
            return Stream.of(Form.UNIQUE);
        }
        String name = table.name().table();
        List<String> taken = Stream.of(Form.PLAIN, Form.WITH_HASH)
                .flatMap(form -> Stream.ofNullable(claim(table, form)))
                .map(claim -> claim.first().table())
                .toList();
        // With a hash, the JDBC sink restores the table's own name, which must be free there.
        boolean isNameFree = taken.stream()
                .allMatch(other -> !other.equalsIgnoreCase(name)
                        && TableHeader.plain(other).equalsIgnoreCase(TableHeader.plain(name)));
        return Stream.of(
                        TopicNames.preferred(table, rivals),
                        taken.isEmpty() ? Form.WITH_SCHEMA : Form.WITH_HASH,
                        Form.WITH_SCHEMA,
                        Form.WITH_SCHEMA_AND_HASH,
                        Form.UNIQUE)
                .filter(form -> form != Form.WITH_HASH || isNameFree);
    }

    private static boolean differInCaseOnly(TableName one, TableName other) {
        return one.toString().equalsIgnoreCase(other.toString());
    }

    private void claimFor(QualifiedName table, Form form) {
        put(table, form, new TopicClaim(names.spelling(table, form), table.name(), table.name(), List.of()));
    }

    private void put(QualifiedName table, Form form, TopicClaim claim) {
        String target = names.target(table, form);
        if (!claim.equals(claims.put(target, claim)) && chooses && config.reads(table)) {
            // The offsets of a table's rows show that it has its plain topic.
            unstored.put(
                    target,
                    new SourceEvent.Offset(
                            Mirror.claimPartition(target), claim.offset(), form == Form.PLAIN && !config.isMirror));
        }
    }

    private @Nullable TopicClaim claim(QualifiedName table, Form form) {
        return claims.get(names.target(table, form));
    }

    /** Returns the form of the topic that a table holds; null without one. */
    private @Nullable Form formOf(QualifiedName table) {
        for (Form form : Form.values()) {
            TopicClaim claim = claim(table, form);
            if (claim != null && claim.holder().equals(table.name())) {
                return form;
            }
        }
        return null;
    }

    private Topic topicOf(QualifiedName table) {
        Form form = Objects.requireNonNullElse(formOf(table), Form.PLAIN);
        TopicClaim claim = claim(table, form);
        String spelling = claim == null || config.tables.namesEach() ? names.spelling(table, form) : claim.spelling();
        return names.topic((claim == null ? table.name() : claim.first()).table(), form, spelling);
    }
}
