package dev.millrace.connector.http.paging;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds an API's kind of paging from its first answer. A wrong guess shows later, since the same page comes again. */
public record PagingSearch(PageAddress address, Envelope page, List<ObjectNode> rows) {

    private static final Pattern NEXT = Envelope.named(
            "next(?:page|records)?\\.?(?:link|url|uri|href|token|cursor|offset|key|marker|(?:starting)?after|start)?|(?:end|after)?cursor|after|continuation(?:token)?|continue");
    private static final Pattern START_CURSOR = Envelope.named("startcursor");
    private static final Pattern LINK = Pattern.compile("(?i)(?:https?://|\\?|/[\\w./-]*(?:\\?|$)|[\\w./-]+\\?).*");
    private static final Pattern TOTAL = Pattern.compile(
            "(?:(?:header|meta\\w*|pag\\w+|info|odata|data|result)\\.)*(?:total(?:count|results|items|entries|elements|size|records)?|count)");
    private static final Pattern PAGES = Envelope.named("totalpages|pages|pagecount|lastpage");
    private static final Pattern PAGE_SIZE = Envelope.named("perpage|pagesize");

    /** Completes the user's settings. */
    public Paging complete(Paging given) {
        List<Paging> found = candidates();
        Paging.Kind kind = given.kind();
        if (kind == Paging.Kind.AUTO) {
            kind = given.place().isEmpty()
                    ? found.get(0).kind()
                    : ofNext(given.place()).kind();
        }
        Paging.Kind chosen = kind;
        Paging best = given.place().isEmpty() || kind != Paging.Kind.CURSOR
                ? found.stream()
                        .filter(each -> each.kind() == chosen)
                        .findFirst()
                        .orElseThrow()
                : ofNext(given.place());
        return new Paging(
                kind,
                given.place().isEmpty() ? best.place() : given.place(),
                given.parameter().isEmpty() ? best.parameter() : given.parameter());
    }

    /** Returns the likeliest first, and each kind at least once. */
    private List<Paging> candidates() {
        List<Paging> found = new ArrayList<>();
        // A query of GraphQL with the argument "last" begins at the end.
        if (page.flagsOfEarlierRows().findAny().isPresent() && !page.hasMore("").orElse(false)) {
            page.places(START_CURSOR)
                    .filter(page::isAboutRows)
                    .map(this::ofNext)
                    .forEach(found::add);
        }
        Stream.concat(Stream.of(Envelope.NEXT_LINK), page.places(NEXT))
                .filter(place -> !page.value(place).matches("|true|0|-1"))
                .map(this::ofNext)
                .sorted(Comparator.comparing(Paging::kind)
                        .thenComparing(each -> !page.isAboutRows(each.place()))
                        .thenComparing(each -> !each.place().matches("(?i).*next.*|header:link")))
                .forEach(found::add);
        if (!page.value("offset").isEmpty() && page.number("offset") < 0) {
            found.add(new Paging(Paging.Kind.CURSOR, "offset", "offset"));
        }
        if (!tellsMore() && hasEmptyNext()) {
            found.add(byParameter(Paging.Kind.NONE, ""));
        }
        Paging.numberIn(address, Paging.PAGE).ifPresent(name -> found.add(byParameter(Paging.Kind.PAGE, name)));
        Paging.numberIn(address, Paging.OFFSET)
                .filter(this::isPosition)
                .ifPresent(name -> found.add(byParameter(Paging.Kind.OFFSET, name)));
        firstPositions(Paging.PAGE)
                .forEach(place -> found.add(
                        new Paging(Paging.Kind.PAGE, place, nameOf(place).replaceFirst("(?i)current.?page", "page"))));
        firstPositions(Paging.OFFSET).forEach(place -> found.add(new Paging(Paging.Kind.OFFSET, place, nameOf(place))));
        List<Paging> usual = List.of(
                new Paging(Paging.Kind.AFTER, "id", "starting_after"),
                byParameter(Paging.Kind.PAGE, "page"),
                byParameter(Paging.Kind.OFFSET, "offset"),
                byParameter(Paging.Kind.NONE, ""),
                ofNext(Envelope.NEXT_LINK),
                ofNext("next_cursor"),
                new Paging(Paging.Kind.CURSOR, "cursor", "cursor"));
        Paging.Kind guess = guess();
        usual.stream()
                .sorted(Comparator.comparing(each -> each.kind() != guess))
                .forEach(found::add);
        return found;
    }

    private boolean hasEmptyNext() {
        return page.places(NEXT)
                .filter(page::isAboutRows)
                .anyMatch(place -> page.value(place).matches("|0|-1"));
    }

    /** The parameter {@code start} is also a usual filter, as in {@code start=2020}. */
    private boolean isPosition(String parameter) {
        return !parameter.matches("(?i)(.*\\.)?start")
                || address.parameter(parameter).matches("[01]");
    }

    private Stream<String> firstPositions(Pattern names) {
        return page.places(names).filter(place -> page.value(place).matches("[01]"));
    }

    /** Decides for an answer that names no next page. */
    private Paging.Kind guess() {
        if (page.number(PAGES) > 1
                || (tellsMore() && Paging.numberIn(address, PAGE_SIZE).isPresent())) {
            return Paging.Kind.PAGE;
        }
        if (page.hasMore("").orElse(false)) {
            return Paging.Kind.AFTER;
        }
        return tellsMore() || !page.value(Envelope.HEADER + "content-range").isEmpty()
                ? Paging.Kind.OFFSET
                : Paging.Kind.NONE;
    }

    /** Returns whether the answer itself says that it has all rows. The absence of a next page does not. */
    public boolean tellsEnd(Paging paging) {
        return !page.hasMore(paging.place()).orElse(true)
                || hasEmptyNext()
                || (paging.isLedByServer() && page.places().anyMatch(paging.place()::equals))
                || page.number(PAGES) == 1
                || tellsAll(page, rows.size());
    }

    /** Returns the flags which tell of rows that the paging will not reach, since they come before the first page. */
    public Stream<String> flagsOfSkippedRows(Paging paging) {
        return Envelope.leadsBackward(paging.place()) ? Stream.empty() : page.flagsOfEarlierRows();
    }

    /** Returns whether an answer names this as the number of all rows. A {@code count} may be that of one page. */
    public static boolean tellsAll(Envelope page, long rows) {
        return total(page) == rows
                && page.places(TOTAL).anyMatch(place -> page.number(place) == rows && place.matches("(?i).*total.*"));
    }

    private static Paging byParameter(Paging.Kind kind, String parameter) {
        return new Paging(kind, "", parameter);
    }

    /** The parameter for {@code nextPageToken} is {@code pageToken}, but that for {@code NextToken} keeps its name. */
    private Paging ofNext(String place) {
        if (place.equals(Envelope.NEXT_LINK)
                || (LINK.matcher(page.value(place)).matches() && !place.matches("(?i).*(token|cursor)"))) {
            return new Paging(Paging.Kind.LINK, place, "cursor");
        }
        String name = nameOf(place)
                .replaceFirst("(?i)^end.?cursor", "after")
                .replaceFirst("^startCursor", "before")
                .replaceFirst("(?i)^after.?cursor", "cursor");
        String rest = name.replaceFirst("(?i)^next_?", "");
        if (rest.isEmpty()) {
            name = page.number(place) == 2
                    ? Paging.numberIn(address, Paging.PAGE).orElse("page")
                    : "cursor";
        } else if (!rest.equalsIgnoreCase("token")) {
            name = Character.toLowerCase(rest.charAt(0)) + rest.substring(1);
        }
        return new Paging(Paging.Kind.CURSOR, place, name);
    }

    private static String nameOf(String place) {
        return place.replaceFirst("^" + Envelope.HEADER + "(x-)?(pagination-)?|.*\\.", "")
                .replace('-', '_');
    }

    private boolean tellsMore() {
        return page.hasMore("").orElse(false) || total(page) > rows.size();
    }

    /** Returns the number of all rows that an answer tells, or -1. */
    public static long total(Envelope page) {
        return page.places()
                .filter(place -> Envelope.matches(TOTAL, place) || isBesideRows(page, place))
                .mapToLong(page::number)
                .max()
                .orElse(-1);
    }

    /** GraphQL's connections have their count beside their rows, at any depth. */
    private static boolean isBesideRows(Envelope page, String place) {
        return place.equals(page.placeOfRows().replaceFirst("(nodes|edges)$", "totalCount"));
    }

    /** Returns whether an answer says that pages follow, after so many have been read. */
    public static boolean promisesMore(Envelope page, Paging paging, int pagesRead) {
        return page.hasMore(paging.place()).orElse(page.number(PAGES) > Math.max(pagesRead, page.number(Paging.PAGE)));
    }
}
