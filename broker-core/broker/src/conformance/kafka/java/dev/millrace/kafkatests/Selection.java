package dev.millrace.kafkatests;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.discovery.ClassSelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Chooses tests by entries of the form CLASS or CLASS#METHOD, with * in a method's name. A leading minus leaves them out.
 * With -CLASS#METHOD@TEXT, that applies only to the variants whose names contain the text.
 */
final class Selection implements PostDiscoveryFilter {

    private record Entry(String className, Pattern methods, String variant) {
        static Entry parse(String text) {
            String[] parts = text.split("[#@]", 3);
            return new Entry(
                    parts[0],
                    Pattern.compile(parts.length == 1 ? ".*" : parts[1].replace("*", ".*")),
                    parts.length == 3 ? parts[2] : "");
        }

        boolean matches(MethodSource test) {
            return (test.getClassName() + "$").startsWith(className + "$")
                    && methods.matcher(test.getMethodName()).matches();
        }
    }

    private final List<Entry> chosen = new ArrayList<>();
    private final List<Entry> leftOut = new ArrayList<>();

    Selection(String... entries) {
        for (String entry : entries) {
            if (entry.startsWith("-")) {
                leftOut.add(Entry.parse(entry.substring(1)));
            } else {
                chosen.add(Entry.parse(entry));
            }
        }
    }

    List<ClassSelector> classes() {
        return chosen.stream()
                .map(Entry::className)
                .distinct()
                .map(DiscoverySelectors::selectClass)
                .toList();
    }

    boolean leavesOut(MethodSource test, String variantName) {
        return leftOut.stream().anyMatch(entry -> entry.matches(test) && variantName.contains(entry.variant()));
    }

    @Override
    public FilterResult apply(TestDescriptor test) {
        return FilterResult.includedIf(test.getSource().orElse(null) instanceof MethodSource method
                && chosen.stream().anyMatch(entry -> entry.matches(method))
                && !leavesOut(method, ""));
    }
}
