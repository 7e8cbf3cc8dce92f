package dev.millrace.cli.command;

import java.util.List;
import org.apache.commons.cli.Option;
import org.jspecify.annotations.Nullable;

/** An option with a value, and the facts that a shell needs to complete it. */
@SuppressWarnings("serial") // Options are never serialized.
public final class ValueOption extends Option {
    private List<String> choices = List.of();
    private boolean repeatable;

    ValueOption(@Nullable String letter, String name, String value, String description) {
        super(letter, name, true, description);
        setArgName(value);
    }

    /** Sets the possible values. */
    public ValueOption oneOf(List<String> words) {
        choices = words;
        return this;
    }

    /** Lets the option be given several times, and adds that to its help. */
    public ValueOption repeatable() {
        repeatable = true;
        setDescription(getDescription() + " May be given several times.");
        return this;
    }

    public List<String> choices() {
        return choices;
    }

    public boolean isRepeatable() {
        return repeatable;
    }
}
