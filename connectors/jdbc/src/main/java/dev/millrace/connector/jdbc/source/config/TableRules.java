package dev.millrace.connector.jdbc.source.config;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.source.query.QualifiedName;
import dev.millrace.connector.jdbc.source.query.Restriction;
import dev.millrace.connector.support.SettingException;
import dev.millrace.rows.NearestName;
import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.end.ConnectorEnd;
import dev.millrace.rows.contract.problem.Term;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings that leave out columns of single tables, hash them, or filter their rows. Each ends with a table's name or pattern, as
 * {@code table.hash.customers} does. All rules that match a table apply to it. Immutable.
 */
public final class TableRules {

    public enum Kind {
        COLUMNS,
        WITHOUT,
        HASH,
        WHERE;

        public String prefix() {
            return "table." + name().toLowerCase(Locale.ROOT) + ".";
        }
    }

    /** @param values the names of columns, or one condition */
    private record Rule(Kind kind, String table, Pattern pattern, List<String> values) {
        String setting() {
            return kind.prefix() + table;
        }

        boolean names(String column) {
            return values.stream().anyMatch(column::equalsIgnoreCase);
        }
    }

    private final List<Rule> rules;

    private TableRules(List<Rule> rules) {
        this.rules = rules;
    }

    /** @throws SettingException for an empty or misspelt rule, which would otherwise let all values pass */
    public static TableRules of(Map<String, String> settings) {
        List<Rule> rules = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            new TreeMap<>(settings).forEach((setting, value) -> {
                if ((setting + ".").startsWith(kind.prefix())) {
                    rules.add(rule(kind, setting, settings));
                }
            });
        }
        settings.keySet().forEach(TableRules::refuseMisspelt);
        return new TableRules(rules);
    }

    private static void refuseMisspelt(String setting) {
        String[] words = setting.split("\\.", 3);
        if (words.length == 3 && words[0].equals("table")) {
            String typed = "table." + words[1] + ".";
            List<String> prefixes = Stream.of(Kind.values()).map(Kind::prefix).toList();
            NearestName.within(2, typed, prefixes)
                    .filter(_ -> !prefixes.contains(typed))
                    .ifPresent(prefix -> {
                        throw SettingException.of(
                                setting, "is unknown: did you mean {}{}?", prefix, Printable.line(words[2]));
                    });
        }
    }

    private static Rule rule(Kind kind, String setting, Map<String, String> settings) {
        if (setting.length() <= kind.prefix().length()) {
            throw new SettingException(setting, "names no table; write " + kind.prefix() + "TABLE");
        }
        List<String> values = kind == Kind.WHERE
                ? Stream.ofNullable(settings.get(setting))
                        .filter(text -> !text.isBlank())
                        .toList()
                : ConnectorEnd.items(settings, setting);
        if (values.isEmpty()) {
            throw new SettingException(setting, "is empty; give it a value, or remove it");
        }
        String table = setting.substring(kind.prefix().length());
        return new Rule(kind, table, TableFilter.wildcard(table), values);
    }

    public boolean isEmpty() {
        return rules.isEmpty();
    }

    /** Returns the setting of the first rule of a kind. */
    Optional<String> first(Kind kind) {
        return ofKind(kind).map(Rule::setting).findFirst();
    }

    private Stream<Rule> ofKind(Kind kind) {
        return rules.stream().filter(rule -> rule.kind == kind);
    }

    private TableRules select(Predicate<Rule> wanted) {
        return new TableRules(rules.stream().filter(wanted).toList());
    }

    /** Returns the rules that match one of these tables. */
    public TableRules forAny(Collection<QualifiedName> tables) {
        return select(rule -> tables.stream().anyMatch(table -> table.matches(rule.pattern)));
    }

    /** Returns the rules that match none of these tables. */
    public TableRules forNone(Collection<QualifiedName> tables) {
        return select(rule -> tables.stream().noneMatch(table -> table.matches(rule.pattern)));
    }

    /** Returns the rules that match a table, given as in its description: with its schema, and without its database. */
    public TableRules forName(String table) {
        return select(rule -> {
            String pattern = rule.table.replaceFirst("^[^.]*\\.(?=[^.]*\\.)", "");
            return TableFilter.wildcard(pattern.contains(".") ? pattern : "*." + pattern)
                    .matcher(table.contains(".") ? table : "." + table)
                    .matches();
        });
    }

    public boolean hasMasks() {
        return !masks().isEmpty();
    }

    /** Refuses a table without masks, for these masks of its parents or partitions. */
    public void refuseRelative(Object table) {
        masks().keySet().stream().sorted().findFirst().ifPresent(setting -> {
            throw SettingException.of(
                    setting,
                    "{} shares rows with that table, as its parent, child or partition, and has no mask; give it one too",
                    table);
        });
    }

    /** Refuses the first rule, of those that match no table. */
    public void refuseAsUnmatched() {
        if (!rules.isEmpty()) {
            throw SettingException.of(
                    rules.getFirst().setting(),
                    "no table matches '{}'; correct the name, or remove it",
                    Printable.line(rules.getFirst().table));
        }
    }

    /** Refuses a table without masks of its own that has the columns of one of these, since it may be that rule's table under a new name. */
    public void refuseHeir(Object table, List<String> columns) {
        for (Rule rule : rules) {
            if (rule.kind != Kind.WHERE && columns.stream().filter(rule::names).count() >= rule.values.size()) {
                throw SettingException.of(
                        rule.setting(),
                        "no table matches '{}', and {} has its columns, so it may have been renamed; correct the name, or remove it",
                        Printable.line(rule.table),
                        table);
            }
        }
    }

    /**
     * Refuses a table without masks that may be a copy of the table of these rules, as a detached partition or a renamed predecessor is. That is so if
     * they share a masked column, and all columns of the narrower table make up more than half of the wider one.
     */
    public void refuseCopy(Object masked, Set<String> ofMasked, Object table, List<String> columns) {
        List<String> shared = columns.stream().filter(ofMasked::contains).toList();
        if (shared.size() == Math.min(columns.size(), ofMasked.size())
                && 2 * shared.size() > Math.max(columns.size(), ofMasked.size())) {
            for (String column : shared) {
                settingThatMasks(column).ifPresent(setting -> {
                    throw SettingException.of(
                            setting,
                            "{} has no mask, and looks like a copy of {} with its column {}; give it one too, exclude it, or name it among the tables to take it whole",
                            table,
                            masked,
                            Printable.line(column));
                });
            }
        }
    }

    /** Returns whether there are masks, and others than those of earlier rules. */
    public boolean differInMasksFrom(TableRules earlier) {
        return hasMasks() && !masks().equals(earlier.masks());
    }

    private Map<String, List<String>> masks() {
        return rules.stream()
                .filter(rule -> rule.kind != Kind.WHERE)
                .collect(Collectors.toMap(Rule::setting, Rule::values));
    }

    /** Returns whether these rules of a table may withhold or hash a column whose values earlier rules have let pass. */
    public boolean maskMoreThan(TableRules earlier) {
        boolean hasList = first(Kind.COLUMNS).isPresent();
        return (hasList && earlier.first(Kind.COLUMNS).isEmpty())
                || Stream.concat(rules.stream(), earlier.rules.stream())
                        .filter(rule -> rule.kind != Kind.WHERE)
                        .flatMap(rule -> rule.values.stream())
                        .anyMatch(column ->
                                earlier.send(column) && (!send(column) || (hash(column) && !earlier.hash(column))));
    }

    private boolean send(String column) {
        return ofKind(Kind.COLUMNS).allMatch(rule -> rule.names(column))
                && ofKind(Kind.WITHOUT).noneMatch(rule -> rule.names(column));
    }

    private boolean hash(String column) {
        return ofKind(Kind.HASH).anyMatch(rule -> rule.names(column));
    }

    /**
     * Applies the rules of a table to its present columns.
     *
     * @throws SettingException for a column that the table lacks
     */
    public Restriction restrict(Object table, List<String> columns, Restriction.Published published) {
        Set<String> readable = new HashSet<>(published.columns().isEmpty() ? columns : published.columns());
        Set<String> sent = new HashSet<>(readable);
        Set<String> hashed = new HashSet<>();
        Map<String, String> conditions = new TreeMap<>();
        for (Rule rule : rules) {
            switch (rule.kind) {
                case COLUMNS -> sent.retainAll(find(rule, table, readable));
                case WITHOUT -> sent.removeAll(find(rule, table, columns));
                case HASH -> hashed.addAll(find(rule, table, columns));
                case WHERE -> conditions.put(rule.setting(), rule.values.getFirst());
            }
        }
        hashed.retainAll(sent);
        Set<String> withheld = new HashSet<>(columns);
        withheld.removeAll(sent);
        Set<String> unread = new HashSet<>(withheld);
        unread.removeIf(column -> readable.contains(column)
                && conditions.values().stream().anyMatch(condition -> Restriction.mentions(condition, column)));
        if (sent.isEmpty() && !columns.isEmpty()) {
            throw SettingException.of(rules.getFirst().setting(), "leaves no column of {}; keep one", table);
        }
        boolean masks = conditions.size() < rules.size() || !published.columns().isEmpty();
        return new Restriction(masks ? sent : null, withheld, unread, hashed, conditions, published.rows());
    }

    private static Set<String> find(Rule rule, Object table, Collection<String> columns) {
        return rule.values.stream()
                .map(name -> Optional.ofNullable(Catalog.match(name, columns))
                        .orElseThrow(() -> SettingException.of(
                                rule.setting(),
                                "{} has no column '{}'{}",
                                table,
                                Term.column(name).as(Printable.line(name)),
                                NearestName.of(name, columns)
                                        .map(nearest -> ": did you mean " + Printable.line(nearest) + "?")
                                        .orElse("; correct the name, or write the new one of a renamed column"))))
                .collect(Collectors.toSet());
    }

    /** Returns the setting that withholds or hashes a column; empty if a publication does. */
    public Optional<String> settingThatMasks(String column) {
        return rules.stream()
                .filter(rule -> rule.kind != Kind.WHERE && rule.names(column) != (rule.kind == Kind.COLUMNS))
                .map(Rule::setting)
                .findFirst();
    }
}
