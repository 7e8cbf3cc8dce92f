package dev.millrace.pipeline.declaration;

import dev.millrace.pipeline.Hints;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Fills in {@code ${name}} and {@code ${name:-default}}. {@code $${…}} is a literal {@code ${…}}. References to config
 * providers, such as {@code ${env:HOME}}, stay as they are.
 */
public final class Variables {

    private static final Pattern REFERENCE = Pattern.compile("(\\$?)\\$\\{([A-Za-z][A-Za-z0-9._-]*)(?::-([^}]*))?}");

    private Variables() {}

    static String fill(String text, Map<String, String> values, Place where) {
        Matcher matcher = REFERENCE.matcher(text);
        var filled = new StringBuilder();
        while (matcher.find()) {
            matcher.appendReplacement(filled, Matcher.quoteReplacement(replacement(matcher, values, where)));
        }
        return matcher.appendTail(filled).toString();
    }

    /** Returns the text that a file has for a value: without anything that counts as a variable. */
    public static String escape(String value) {
        return REFERENCE.matcher(value).replaceAll("\\$$0");
    }

    private static String replacement(Matcher matcher, Map<String, String> values, Place where) {
        if (!matcher.group(1).isEmpty()) {
            return matcher.group().substring(1);
        }
        String name = matcher.group(2);
        String value = values.get(name);
        if (value != null) {
            return value;
        }
        if (matcher.group(3) != null) {
            return matcher.group(3);
        }
        if (matcher.group().equals(PipelineText.DATA_DIR)) {
            throw where.error("no variable '" + name + "', since only a run has a data folder: pass --set " + name
                    + "=FOLDER with a folder on the workers");
        }
        throw where.error("no variable '" + name + "'" + Hints.didYouMean(name, values.keySet())
                + "; declare it under variables:, pass --set " + name + "=…, or write $${" + name
                + "} for the text itself");
    }
}
