package dev.millrace.connect.worker.definition;

import dev.millrace.rows.NearestName;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds settings of a connector that neither the runtime nor its plugins define. Kafka Connect ignores them, so they are
 * warnings over REST, and errors in a pipeline file. A plugin may take undefined settings, such as those for a driver, so a
 * setting that begins like one of the plugin's own is accepted unless it is almost equal to a defined one.
 */
public final class UnknownSettings {

    /** Prefixes of settings for converters and clients, which may take more than they define. */
    private static final List<String> PASSED_ON = List.of(
            "key.converter.",
            "value.converter.",
            "header.converter.",
            ConnectorDefinition.PRODUCER_OVERRIDE,
            ConnectorDefinition.CONSUMER_OVERRIDE,
            ConnectorDefinition.ADMIN_OVERRIDE);

    /** Each transformation and predicate has this setting. The group is its prefix. */
    private static final Pattern STEP = Pattern.compile("((?:transforms|predicates)\\..+\\.)plugin\\.version");

    private static final Pattern INTERNAL_CONVERTER = Pattern.compile("internal\\.(key|value)\\.converter(\\..*)?");

    /** A longer list of settings would hide the message. */
    private static final int LISTED_MAX = 40;

    private static final int FURTHER_WORD_EDITS_MAX = 3;

    /** Each costs a comparison with all known names, and a request can have 50,000. */
    static final int MISTAKES_MAX = 100;

    /**
     * A remark on a setting.
     *
     * @param mistake whether the setting is certain to miss its purpose; a strict check refuses it
     */
    public record Remark(String message, boolean mistake) {}

    private final Set<String> known;
    private final Set<String> own;
    private final Predicate<String> declaresAll;

    /**
     * Creates the check for one connector.
     *
     * @param defined the settings that the runtime and the plugins define, or that the connector has validated
     * @param own those among them that the connector defines
     * @param declaresAll whether the transformation or predicate with this prefix is known to read only what it defines
     */
    public UnknownSettings(Set<String> defined, Set<String> own, Predicate<String> declaresAll) {
        this.known = new HashSet<>(defined);
        this.own = own;
        this.declaresAll = declaresAll;
        known.addAll(OwnSettings.names());
    }

    /** Returns a remark for each unknown setting, by name. Stops after {@link #MISTAKES_MAX} mistakes. */
    public SortedMap<String, Remark> in(Map<String, String> config) {
        SortedMap<String, Remark> remarks = new TreeMap<>();
        int mistakes = 0;
        for (String setting : config.keySet()) {
            if (!known.contains(setting) && !isForTopics(setting) && !isReadByDebezium(setting, config)) {
                Optional<Remark> remark = remark(setting);
                remark.ifPresent(found -> remarks.put(setting, found));
                if (remark.filter(Remark::mistake).isPresent() && ++mistakes == MISTAKES_MAX) {
                    break;
                }
            }
        }
        return remarks;
    }

    /** Debezium's transformations read this setting without declaring it. Without it, a null becomes its column's default. */
    private static boolean isReadByDebezium(String setting, Map<String, String> config) {
        String name = ".replace.null.with.default";
        return setting.endsWith(name)
                && config.getOrDefault(setting.replace(name, ".type"), "").startsWith("io.debezium.");
    }

    /** Returns whether a setting is one of those that Kafka Connect has ignored since its release 3.0. */
    public static boolean isForInternalConverter(String setting) {
        return INTERNAL_CONVERTER.matcher(setting).matches();
    }

    public static String internalConverterNote(String setting) {
        return setting + " is ignored, because offsets and configs are always stored as JSON: remove it";
    }

    private Optional<Remark> remark(String setting) {
        if (isForInternalConverter(setting)) {
            return Optional.of(new Remark(internalConverterNote(setting), false));
        }
        Optional<String> passedOn =
                PASSED_ON.stream().filter(setting::startsWith).findFirst();
        Optional<String> step = stepOf(setting);
        Optional<String> near = nearest(setting, passedOn.or(() -> step).orElse(""));
        if (near.isPresent()) {
            return Optional.of(new Remark(
                    "unknown setting " + setting + ": did you mean " + near.get() + "?", passedOn.isEmpty()));
        }
        if (step.isPresent()) {
            return Optional.of(ofStep(setting, step.get()));
        }
        if (passedOn.isPresent()) {
            return Optional.empty();
        }
        return beginsLikeAnOwn(setting) ? ofShortened(setting) : Optional.of(mistake(setting, own));
    }

    /** Warns of a name that lacks the last word of a defined one, such as {@code file.seperator} for {@code file.separator.char}. */
    private Optional<Remark> ofShortened(String setting) {
        Map<String, String> byStart = new TreeMap<>();
        new TreeSet<>(own).forEach(name -> byStart.putIfAbsent(name.replaceFirst("\\.[^.]*$", ""), name));
        return NearestName.within(1, setting, byStart.keySet())
                .map(start -> new Remark(
                        setting + " is not declared by the plugin: did you mean " + byStart.get(start) + "?", false));
    }

    private Remark ofStep(String setting, String prefix) {
        List<String> declared = namesAfter(prefix);
        if (declaresAll.test(prefix)) {
            return mistake(setting, declared);
        }
        return new Remark(
                setting + " is passed on, but the plugin does not declare it: check its name" + listed(declared),
                false);
    }

    private static Remark mistake(String setting, Collection<String> declared) {
        return new Remark("unknown setting " + setting + ": remove it, or correct its name" + listed(declared), true);
    }

    private static String listed(Collection<String> names) {
        return names.size() > LISTED_MAX ? "" : "; the plugin has " + String.join(", ", new TreeSet<>(names));
    }

    /** Returns the prefix of the transformation or predicate that a setting belongs to. An alias may contain dots. */
    private Optional<String> stepOf(String setting) {
        return known.stream()
                .map(STEP::matcher)
                .filter(Matcher::matches)
                .map(version -> version.group(1))
                .filter(setting::startsWith)
                .max(Comparator.comparingInt(String::length));
    }

    /**
     * Returns whether a setting is for a group of topics. These take all topic settings of the broker, which refuses
     * others.
     */
    private boolean isForTopics(String setting) {
        return known.stream()
                .filter(name -> name.startsWith("topic.creation.") && name.endsWith(".include"))
                .anyMatch(name -> setting.startsWith(name.substring(0, name.length() - "include".length())));
    }

    /** Returns the nearest known name. The common prefix is left out, because longer names may differ in more letters. */
    private Optional<String> nearest(String setting, String prefix) {
        String rest = setting.substring(prefix.length());
        return NearestName.of(rest, namesAfter(prefix))
                // A further word may be the user's own, such as the name of a table.
                .filter(name -> wordsIn(name) >= wordsIn(rest)
                        || NearestName.within(FURTHER_WORD_EDITS_MAX, rest, List.of(name))
                                .isPresent())
                .map(prefix::concat);
    }

    private List<String> namesAfter(String prefix) {
        return known.stream()
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length()))
                .toList();
    }

    private static int wordsIn(String setting) {
        return setting.split("\\.", -1).length;
    }

    private boolean beginsLikeAnOwn(String setting) {
        int dot = setting.indexOf('.');
        return dot > 0 && own.stream().anyMatch(name -> name.startsWith(setting.substring(0, dot + 1)));
    }
}
