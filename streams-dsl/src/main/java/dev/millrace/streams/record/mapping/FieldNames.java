package dev.millrace.streams.record.mapping;

import dev.millrace.rows.NearestName;
import dev.millrace.streams.record.UnfitValueException;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * Matches the components of a record with the fields of a topic. A component takes the field of its own name, else the only one whose
 * name has the same letters and digits in any case. It needs no class, so a job can be checked without its code. Immutable.
 */
public final class FieldNames {

    /**
     * The names of a component.
     *
     * @param component for messages, such as {@code Order.amount}
     */
    public record Name(String component, String field, boolean mayBeAbsent) {}

    private final List<Name> names;
    private final List<String> letters;

    public FieldNames(List<Name> names) {
        this.names = names;
        this.letters = names.stream().map(name -> lettersOf(name.field)).toList();
    }

    int componentOf(String field) {
        for (int index = 0; index < names.size(); index++) {
            if (names.get(index).field.equals(field)) {
                return index;
            }
        }
        String wanted = lettersOf(field);
        return wanted.isEmpty() ? RecordMapping.NONE : letters.indexOf(wanted);
    }

    /**
     * Returns the component of each field, or {@link RecordMapping#NONE}.
     *
     * @param problems gets each component that has no field, or several
     */
    public int[] match(List<String> fields, Consumer<UnfitValueException> problems) {
        int[] matched = new int[fields.size()];
        Arrays.fill(matched, RecordMapping.NONE);
        String[] taken = new String[names.size()];
        for (int index = 0; index < matched.length; index++) {
            String field = fields.get(index);
            int component = componentOf(field);
            Name name = component == RecordMapping.NONE ? null : names.get(component);
            if (name == null || (!field.equals(name.field) && fields.contains(name.field))) {
                continue;
            }
            if (taken[component] == null) {
                matched[index] = component;
                taken[component] = field;
            } else {
                problems.accept(new UnfitValueException("the fields '" + taken[component] + "' and '" + field
                                + "' both match: choose one with @JsonProperty")
                        .at(name.component));
            }
        }
        for (int component = 0; component < taken.length; component++) {
            if (taken[component] == null && !names.get(component).mayBeAbsent) {
                problems.accept(lacking(names.get(component), fields));
            }
        }
        return matched;
    }

    /** Returns the letters and digits of a name, in lower case. */
    static String lettersOf(String name) {
        var letters = new StringBuilder();
        name.codePoints()
                .filter(Character::isLetterOrDigit)
                .map(Character::toLowerCase)
                .forEach(letters::appendCodePoint);
        return letters.toString();
    }

    private static UnfitValueException lacking(Name wanted, List<String> fields) {
        String name = wanted.field;
        String present = fields.isEmpty()
                ? "it has none"
                : "it has " + String.join(", ", fields) + "; the nearest is '"
                        + NearestName.among(name, fields).orElseThrow() + "'";
        return new UnfitValueException("the topic has no field '" + name + "' (" + present
                        + "): rename the component, name its field with @JsonProperty, or make it an Optional")
                .at(wanted.component);
    }
}
