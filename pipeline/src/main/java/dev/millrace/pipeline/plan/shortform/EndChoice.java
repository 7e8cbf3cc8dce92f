package dev.millrace.pipeline.plan.shortform;

import dev.millrace.connect.plugin.Ends;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.pipeline.Hints;
import dev.millrace.pipeline.declaration.Endpoint;
import dev.millrace.pipeline.declaration.Place;
import dev.millrace.rows.contract.end.ConnectorEnd;
import dev.millrace.rows.contract.end.EndType;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the end of an entry among the sources or the sinks that plugins declare. */
record EndChoice<E extends ConnectorEnd>(Ends ends, Class<E> side, Endpoint entry) {

    /** A full name, or a short one such as FileStreamSource. */
    private static final Pattern CLASS_NAME = Pattern.compile("([\\w$]+\\.)+[\\w$]+|[A-Z]\\w*[a-z]\\w*");

    private static final Pattern KEYS_OF_ANY_END =
            Pattern.compile("type|layout|topic|key|follow|every|from|events|where|select|config|run\\.(if|unless)");

    /**
     * @param foreign returns the end for the name of a class whose plugin declares none
     * @throws PipelineException when the type is unknown, or does not take one of the keys
     */
    E find(Function<String, E> foreign) {
        String name = typeName();
        E end = ends.all(side)
                .filter(known -> known.type().name().equalsIgnoreCase(name))
                .findFirst()
                .or(() -> ends.ofClass(side, name))
                .orElseGet(() -> foreign.apply(className(name)));
        for (String key : entry.typedKeys()) {
            boolean isOff = key.equals("mirror")
                    && Boolean.FALSE.equals(entry.entry().get(key).flag());
            if (!isOff && !end.takes(key) && !KEYS_OF_ANY_END.matcher(key).matches()) {
                throw entry.at(key)
                        .error(
                                "the type " + end.type().name() + " does not take it: remove it",
                                Term.of(Term.Kind.FILE_ADVICE, ", or use the connector's settings under config:", ""));
            }
        }
        return end;
    }

    private String typeName() {
        Place path = entry.at("path");
        if (!entry.paths().isEmpty() && entry.url() != null) {
            throw entry.at("url").error("path is set too: remove one of them");
        }
        if (entry.paths().stream().anyMatch(ends::isUrl)) {
            throw path.error("is a URL: write url: in place of path:");
        }
        String named = entry.type() != null ? entry.type() : entry.config().get(ConnectorDefinition.CONNECTOR_CLASS);
        if (named != null) {
            return named;
        }
        if (entry.url() != null) {
            return ofUrl(entry.url(), entry.at("url"));
        }
        if (entry.paths().isEmpty() && !entry.hasLayout()) {
            throw entry.place().error("has no path, url or type: set path for files, or url for a database");
        }
        List<EndType> formats = types(type -> !type.suffixes().isEmpty());
        List<String> names = entry.paths().stream()
                .map(each -> ofSuffix(formats, each, path))
                .distinct()
                .toList();
        if (names.size() > 1) {
            throw path.error("has " + String.join(" and ", names) + " files: give each format a source of its own");
        }
        return names.isEmpty() ? ofSuffix(formats, "", path) : names.get(0);
    }

    private String ofUrl(String url, Place place) {
        List<EndType> taking = types(type -> type.takesUrl(url));
        if (!taking.isEmpty()) {
            return taking.size() == 1 || taking.get(0).suffixes().isEmpty()
                    ? taking.get(0).name()
                    : ofSuffix(taking, url, place);
        }
        List<EndType> withUrls = types(type -> !type.urlPrefixes().isEmpty());
        if (url.startsWith("${")) {
            throw place.error(
                    "a reference does not show its type: add ",
                    Term.key("type"),
                    " " + oneOf(withUrls.stream().map(EndType::name)));
        }
        String prefixes = oneOf(withUrls.stream().flatMap(type -> type.urlPrefixes().stream()));
        throw place.error(ends.correction(url)
                .filter(any -> url.contains(":"))
                .orElse(Text.of(
                        "does not begin with " + prefixes + " as a URL does: correct it, or write path: for a file")));
    }

    private String ofSuffix(List<EndType> types, String location, Place place) {
        String suffix = EndType.suffixOf(location);
        for (EndType type : types) {
            if (type.suffixes().contains(suffix)) {
                return type.name();
            }
        }
        Object remedy = types.isEmpty()
                ? "install a plugin for such files"
                : Text.format("add {type:} {}", oneOf(types.stream().map(EndType::name)));
        throw place.error(ends.correction(location)
                .orElse(Text.format(
                        "no type is known for {}: {}", suffix.isEmpty() ? "a folder" : "." + suffix, remedy)));
    }

    private String className(String name) {
        List<String> known =
                types(any -> true).stream().map(EndType::name).sorted().toList();
        if (!CLASS_NAME.matcher(name).matches()) {
            throw entry.at("type")
                    .error("no type '" + name + "'" + Hints.didYouMean(name, known) + ": choose one of "
                            + String.join(", ", known) + ", or name a connector class");
        }
        return name;
    }

    private List<EndType> types(Predicate<EndType> wanted) {
        return ends.all(side).map(ConnectorEnd::type).filter(wanted).toList();
    }

    private static String oneOf(Stream<String> words) {
        return words.distinct().sorted().collect(Collectors.joining(", ")).replaceFirst(", ([^,]*)$", " or $1");
    }
}
