package dev.millrace.connector.http.paging;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.connector.http.client.Answer;
import dev.millrace.connector.http.json.JsonTrees;
import java.net.URI;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The facts that an answer has beside its rows. APIs spell their names in many ways, so patterns see them in lower case, with dots as the only separators. */
public final class Envelope {

    /** Begins the place of a header. Any other place is a path in the body. */
    static final String HEADER = "header:";

    /** The place of the URL with the relation "next" in the header Link. */
    static final String NEXT_LINK = HEADER + "link";

    /** A deeper place counts only if it is near the rows, as in GraphQL. */
    static final int USUAL_DEPTH_MAX = 4;

    private static final int DEPTH_MAX = 12;
    private static final String QUOTED = "\"(?:[^\"\\\\]++|\\\\.)*+\"";
    private static final Pattern LINK = Pattern.compile("<([^>]*+)>((?:[^\",<]++|" + QUOTED + ")*+)");
    private static final Pattern LINK_PARAMETER = Pattern.compile(";\\s*([^=;\\s]++)\\s*=\\s*(" + QUOTED + "|[^;]*+)");
    private static final Pattern RANGE = Pattern.compile(".*/(\\d+)");
    private static final Pattern MORE = named("hasmore(?:results|items)?|hasnext(?:page)?|more|(?:is)?truncated");
    private static final Pattern EARLIER = named("hasprev(?:ious)?(?:page)?");
    private static final Pattern BACKWARD = named("startcursor|before|prev\\w*");
    private static final Pattern LAST = named("islast(?:page)?|last|endofstream");
    private static final Pattern LAST_NUMBER = named("last|lastpage");
    private static final Pattern ABOUT_PAGING =
            Pattern.compile("(?i)(?:.*\\.)?(?:\\w*meta\\w*|\\w*pag\\w+|\\w*cursors?|_?links|\\w*info)\\.");
    private static final Pattern ERROR = Pattern.compile("errors?(?:\\.\\w+)?|incompleteresults");

    final URI url;

    /** The arrays of the body, by their paths. */
    final Map<String, JsonNode> lists = new LinkedHashMap<>();

    final JsonNode body;
    private final Map<String, String> values = new LinkedHashMap<>();

    /** For each place in the body, the paths of the objects around it, from the outside in. Each ends in a dot, but that of the body is empty. */
    private final Map<String, List<String>> surroundings = new HashMap<>();

    private String placeOfRows = "";

    public Envelope(Answer answer, JsonNode body) {
        this.url = answer.url();
        this.body = body;
        LINK.matcher(answer.header("Link"))
                .results()
                .filter(link -> leadsOn(link.group(2)))
                .findFirst()
                .ifPresent(link -> values.put(NEXT_LINK, link.group(1)));
        collect(body, List.of(""));
        answer.headers().map().keySet().stream()
                .filter(name -> !name.equalsIgnoreCase("Link"))
                .forEach(name -> values.put(HEADER + name.toLowerCase(Locale.ROOT), answer.header(name)));
        RANGE.matcher(answer.header("Content-Range"))
                .results()
                .forEach(range -> values.putIfAbsent(HEADER + "x-total-count", range.group(1)));
    }

    /** Reads a link's parameters as in RFC 8288: only the first rel counts, and a link with an anchor belongs to another resource. */
    private static boolean leadsOn(String parameters) {
        Map<String, String> named = new HashMap<>();
        LINK_PARAMETER
                .matcher(parameters.toLowerCase(Locale.ROOT))
                .results()
                .forEach(each -> named.putIfAbsent(each.group(1), each.group(2)));
        return !named.containsKey("anchor")
                && List.of(named.getOrDefault("rel", "").split("[\\s\"']+")).contains("next");
    }

    private void collect(JsonNode object, List<String> objects) {
        String prefix = objects.get(objects.size() - 1);
        object.forEachEntry((name, value) -> {
            surroundings.put(prefix + name, objects);
            if (value.isArray()) {
                lists.put(prefix + name, value);
                value.valueStream()
                        .filter(link -> link.path("rel").asText().equals("next"))
                        .forEach(link -> values.put(
                                prefix + name + ".next", link.path("href").asText("")));
            } else if (!value.isObject()) {
                values.put(prefix + name, Objects.toString(JsonTrees.textAt(object, name), ""));
            } else if (objects.size() < DEPTH_MAX) {
                collect(
                        value,
                        Stream.concat(objects.stream(), Stream.of(prefix + name + "."))
                                .toList());
            }
        });
    }

    void onRowsAt(String place) {
        placeOfRows = place;
    }

    public String placeOfRows() {
        return placeOfRows;
    }

    int depthOf(String place) {
        return objectsAround(place).size();
    }

    private List<String> objectsAround(String place) {
        return surroundings.getOrDefault(place, List.of(""));
    }

    private String objectOf(String place) {
        return objectsAround(place).get(depthOf(place) - 1);
    }

    /** Returns whether a place is in an object that has the rows, or one level within such an object. */
    boolean isNear(String place) {
        return placeOfRows.startsWith(objectsAround(place).get(Math.max(0, depthOf(place) - 2)));
    }

    /** Returns whether a place speaks of the rows, and not of another list, as {@code facets.has_more} does. */
    boolean isAboutRows(String place) {
        return placeOfRows.startsWith(objectOf(place))
                || (isNear(place) && ABOUT_PAGING.matcher(objectOf(place)).matches());
    }

    /** Returns the pattern for the places that end in one of some names. */
    static Pattern named(String names) {
        return Pattern.compile("(?:.*\\.)?(?:" + names + ")");
    }

    static boolean matches(Pattern pattern, String place) {
        return pattern.matcher(place.toLowerCase(Locale.ROOT)
                        .replaceFirst("^" + HEADER + "(x-)?(wp-|pagination-)?", "header.")
                        .replace('[', '.')
                        .replaceAll("[^a-z0-9.]", ""))
                .matches();
    }

    /** Returns the places that match, also those with null. */
    Stream<String> places(Pattern pattern) {
        return places().filter(place -> matches(pattern, place));
    }

    Stream<String> places() {
        return values.keySet().stream().filter(place -> depthOf(place) <= USUAL_DEPTH_MAX || isNear(place));
    }

    /** Returns an empty text for a value that is missing or null. */
    String text(String place) {
        return values.getOrDefault(place, "");
    }

    /** Returns an empty text for a value that is missing, null or false. */
    String value(String place) {
        return text(place).equals("false") ? "" : text(place);
    }

    /** Returns the whole number at a place, or -1. */
    long number(String place) {
        return value(place).matches("\\d{1,18}") ? Long.parseLong(value(place)) : -1;
    }

    /** Returns the first whole number among the places that match, or -1. */
    long number(Pattern pattern) {
        return places(pattern)
                .mapToLong(this::number)
                .filter(number -> number >= 0)
                .findFirst()
                .orElse(-1);
    }

    /**
     * Returns whether further pages follow, if a flag tells that. The flag of another object can't end the listing.
     *
     * @param placeOfNext a flag in the same object as this link or cursor counts too
     */
    Optional<Boolean> hasMore(String placeOfNext) {
        Predicate<String> counts =
                place -> isAboutRows(place) || objectOf(place).equals(objectOf(placeOfNext));
        if (leadsBackward(placeOfNext) && places(EARLIER).findAny().isPresent()) {
            return flag(EARLIER, counts);
        }
        return hasMore(counts).or(() -> hasMore(place -> true).filter(more -> more));
    }

    static boolean leadsBackward(String placeOfNext) {
        return matches(BACKWARD, placeOfNext);
    }

    /** Returns the flags which tell that rows come before this page. */
    Stream<String> flagsOfEarlierRows() {
        return places(EARLIER)
                .filter(this::isAboutRows)
                .filter(place -> text(place).equals("true"));
    }

    private Optional<Boolean> hasMore(Predicate<String> counts) {
        return flag(MORE, counts).or(() -> flag(LAST, counts).map(isLast -> !isLast));
    }

    /** Under the names {@code last} and {@code last_page}, 0 and 1 are the numbers of pages. */
    private Optional<Boolean> flag(Pattern names, Predicate<String> counts) {
        return places(names)
                .filter(counts)
                .filter(place -> number(place) < 0 || !matches(LAST_NUMBER, place))
                .map(this::text)
                .filter(text -> text.matches("(?i)true|false|1|0|yes|no"))
                .map(text -> text.matches("(?i)true|1|yes"))
                .findFirst();
    }

    /** Returns the places by which the body tells a failure or a partial result, although its status is a success. */
    public List<String> failures() {
        return Stream.of(
                        Stream.of("ok", "success").filter(place -> text(place).equals("false")),
                        Stream.of("errors").filter(place -> !body.path(place).isEmpty()),
                        places(ERROR).filter(place -> !value(place).matches("(?i)0?|ok|none")))
                .flatMap(places -> places)
                .toList();
    }
}
