package dev.millrace.connector.http.source;

import static java.util.Objects.requireNonNull;

import com.carrotsearch.hppc.LongHashSet;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.connector.http.client.ApiClient;
import dev.millrace.connector.http.json.JsonTrees;
import dev.millrace.connector.http.json.SentRows;
import dev.millrace.connector.http.paging.AnswerShape;
import dev.millrace.connector.http.paging.LonePage;
import dev.millrace.connector.http.paging.PageAddress;
import dev.millrace.connector.http.paging.Paging;
import dev.millrace.connector.http.paging.PagingProbe;
import dev.millrace.connector.http.paging.PagingSearch;
import dev.millrace.connector.http.source.PageReader.Page;
import dev.millrace.connector.support.SettingValues;
import dev.millrace.rows.Printable;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Text;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads all pages behind one URL, and passes each key on once. It fails if the answers show that it lacks rows. If they only leave that open, its
 * {@link Evidence} gets a doubt.
 *
 * <p>With numbered pages, a delete moves rows onto a page that is read already. So the pages are read again from the last to the first, an order in which no
 * delete can hide a row. An insert can hide it in that order, so both readings are repeated while the second finds new rows.
 */
final class Listing {

    /** Takes the new rows of a page. */
    interface Pages {
        void accept(List<ObjectNode> rows) throws InterruptedException;
    }

    private static final int NO_CONTENT = 204;
    private static final int PASSES_MAX = 3;
    private static final int PAGES_WITHOUT_NEWS_MAX = 100;

    /** Some servers refuse the page after the last with one of these. */
    private static final Set<Integer> BEYOND_END = Set.of(400, 404, 416);

    private final SourceConfig config;
    private final Evidence evidence;
    private final Map<String, JsonNode> ofParent;
    private final Pages out;

    /** The key's fields that the answers have. */
    private final List<String> ownKey;

    private final PageReader reader;
    private final ListedKeys keys = new ListedKeys();

    // Of the present pass.
    private final Map<PageAddress, String> entityTags = new LinkedHashMap<>();
    private Paging paging;
    private long fetched;
    private long total;
    private PageGaps gaps;

    /** @param ofParent further columns for each row */
    Listing(SourceConfig config, ApiClient client, Evidence evidence, Map<String, JsonNode> ofParent, Pages out) {
        this.config = config;
        this.evidence = evidence;
        this.ofParent = ofParent;
        this.out = out;
        this.paging = config.paging;
        this.gaps = newGaps();
        this.ownKey = ownKey(config);
        this.reader = new PageReader(config, client, ownKey);
    }

    private static List<String> ownKey(SourceConfig config) {
        return config.rows.key().stream()
                .filter(field -> !config.parentColumns.containsKey(field))
                .toList();
    }

    /** The listings of children are too many to ask each for a further page. */
    private PageGaps newGaps() {
        return new PageGaps(evidence.memory, !evidence.isSettled && ofParent.isEmpty());
    }

    void read(PageAddress first) throws InterruptedException {
        boolean hasKey = !config.rows.key().isEmpty();
        for (int pass = 1; ; pass++) {
            readForward(first);
            int known = keys.size();
            if (hasKey && config.settings.getBoolean(SourceConfig.RECHECK)) {
                readBackward();
            }
            if (keys.size() > known && pass < PASSES_MAX) {
                continue;
            }
            // A server without a stable order sends some rows twice, in place of others.
            long found = hasKey ? keys.size() : fetched;
            if (found >= total
                    || config.paging.kind() == Paging.Kind.NONE
                    || !config.settings.getBoolean(SourceConfig.CHECK_TOTAL)) {
                evidence.memory.lastPosition = listsAllRows() ? gaps.lastPosition() : 0;
                doubtKey();
                return;
            }
            if (!hasKey || pass == PASSES_MAX) {
                throw Code.INCOMPLETE_TARGET.error(
                        "the listing ends after {} of the {} rows that it tells; describe the paging in {paging:}, sort the list by a unique key in {http.url}, or set {http.paging.check.total=false} if that number means something else",
                        found,
                        total);
            }
        }
    }

    /** Only a mirror lists the same rows each time, and deletes the missing ones. */
    private boolean listsAllRows() {
        return ofParent.isEmpty() && Mirror.isEnabled(config.settings.originals());
    }

    private void readForward(PageAddress first) throws InterruptedException {
        entityTags.clear();
        fetched = 0;
        total = -1;
        gaps = newGaps();
        Page page = reader.fetch(first);
        if (!ofParent.isEmpty() && Set.of(404, 410).contains(page.answer().status())) {
            if (config.settings.getBoolean(SourceConfig.SKIP_MISSING)) {
                return;
            }
            throw Code.MISSING_TABLE.error(
                    "the request for {} gets {}; check {http.url}, or set {http.skip.missing=true}",
                    Printable.line(ofParent.toString()),
                    page.answer());
        }
        if (page.answer().status() == NO_CONTENT && listsAllRows()) {
            evidence.onNoContent();
        }
        List<ObjectNode> rows = reader.rowsOf(page);
        if (reader.isOneRow()) {
            judge(page);
            passOn(page);
            return;
        }
        var search = new PagingSearch(first, page.envelope(), rows);
        paging = search.complete(config.paging);
        total = PagingSearch.total(page.envelope());
        judge(page);
        evidence.onSkippedRows(search.flagsOfSkippedRows(paging));
        boolean mayHavePages = config.paging.kind() != Paging.Kind.NONE && !rows.isEmpty();
        boolean mayHaveMore = mayHavePages && !search.tellsEnd(paging);
        var check = new SinglePageCheck(config, reader, evidence, new LonePage(first, page.envelope(), rows));
        if (mayHaveMore && paging.next(first, page.envelope(), rows) == null) {
            PagingProbe.Found found = check.run();
            if (found != null) {
                paging = found.paging();
                page = new Page(found.first(), page.answer(), page.envelope(), rows);
            }
        } else if (mayHaveMore && paging.lacksFirstNumber(first, page.envelope())) {
            page = new Page(check.numbered(paging.parameter()), page.answer(), page.envelope(), rows);
        } else if (mayHavePages && paging.next(first, page.envelope(), rows) == null) {
            check.testEnd();
        }
        followPages(page, mayHaveMore);
    }

    /** Shows an answer to the evidence, before its rows go on. */
    private void judge(Page page) {
        List<ObjectNode> rows = reader.rowsOf(page);
        if (page.answer().isUnfinished()) {
            evidence.onUnfinished();
        }
        String place = page.envelope().placeOfRows();
        boolean isWholeAnswer = place.equals(".");
        Map<String, String> shape = isWholeAnswer ? Map.of() : AnswerShape.of(page.envelope(), page.address(), paging);
        if (rows.isEmpty()) {
            evidence.onNoRows(shape, () -> reader.excerpt(page));
            return;
        }
        if (!isWholeAnswer) {
            evidence.onOtherLists(place, reader.otherLists());
        } else if (ofParent.isEmpty()) {
            evidence.onListsWithinRow(reader.otherLists());
        }
        if (isWholeAnswer && !reader.isOneRow()) {
            evidence.onPlainList(rows, SettingValues.text(config.settings, SourceConfig.ROWS));
        }
        evidence.onNestedPages(rows);
        if (ownKey.isEmpty() && rows.size() == 1) {
            evidence.onLoneRow(
                    rows.get(0), isWholeAnswer ? page.envelope().failures() : List.of(), () -> reader.excerpt(page));
        } else if (ownKey.isEmpty()) {
            evidence.learnFields(rows.get(0));
        }
        evidence.onRows(place, rows.size(), shape, () -> reader.excerpt(page));
    }

    private void followPages(Page first, boolean mayHaveMore) throws InterruptedException {
        var keysOfPass = new LongHashSet();
        int withoutNews = 0;
        Page page = first;
        int pageSize = reader.rowsOf(first).size();
        while (true) {
            List<ObjectNode> rows = reader.rowsOf(page);
            entityTags.put(page.address(), page.answer().header("ETag"));
            fetched += rows.size();
            long told = PagingSearch.total(page.envelope());
            total = told < 0 || rows.isEmpty() ? total : Math.min(total, told);
            PageAddress next = addressAfter(page, first.address(), pageSize);
            boolean hasNews = keysOfPass.addAll(identities(rows, config)) > 0;
            withoutNews = hasNews || isGap(page) ? 0 : withoutNews + 1;
            passOn(page);
            Page following = next == null || entityTags.containsKey(next) ? null : fetchAfter(next, rows, pageSize);
            if (following == null) {
                // An export by time ends with a short page that leads to itself.
                boolean endsExport = page.address().equals(next) && rows.size() < pageSize;
                requireEnd(page, next != null && paging.isLedByServer() && !rows.isEmpty() && !endsExport);
                return;
            }
            if (isRepetition(following, rows)) {
                requireEnd(page, paging.isLedByServer());
                if (mayHaveMore && entityTags.size() == 1) {
                    doubtIgnoredParameter(new LonePage(first.address(), first.envelope(), rows));
                }
                return;
            }
            requireProgress(withoutNews);
            doubtOverlap(rows, reader.rowsOf(following));
            // After the last of all rows, an answer may say anything.
            if (!reader.rowsOf(following).isEmpty() || !PagingSearch.tellsAll(page.envelope(), fetched)) {
                judge(following);
                doubtNoContent(first, page, following);
            }
            page = following;
        }
    }

    /** Returns null after the last page. */
    private @Nullable PageAddress addressAfter(Page page, PageAddress first, int pageSize) {
        List<ObjectNode> rows = reader.rowsOf(page);
        gaps.onPage(paging.positionOf(page.address(), page.envelope()), rows.size(), paging.kind() == Paging.Kind.PAGE);
        PageAddress next = isGap(page)
                ? paging.afterEmpty(page.address(), page.envelope(), Math.max(1, pageSize))
                : paging.next(page.address(), page.envelope(), rows);
        return next == null ? null : paging.withFiltersOf(first, next);
    }

    /** A total or a flag tells the end itself. */
    private boolean isGap(Page page) {
        return total < 0
                && paging.next(page.address(), page.envelope(), reader.rowsOf(page)) == null
                && gaps.isGap(paging.positionOf(page.address(), page.envelope()));
    }

    private void requireProgress(int pagesWithoutNews) {
        if (pagesWithoutNews >= PAGES_WITHOUT_NEWS_MAX
                || entityTags.size() >= config.settings.getInt(SourceConfig.PAGES_MAX)) {
            throw Code.INVALID_SETTING.error(
                    "the paging has no end after {} pages, of which the last {} had no new row; correct {paging:}, or raise {http.paging.max}",
                    entityTags.size(),
                    pagesWithoutNews);
        }
    }

    /** Returns null if the server has no such page. */
    private @Nullable Page fetchAfter(PageAddress address, List<ObjectNode> last, int pageSize)
            throws InterruptedException {
        Page page = reader.fetch(address);
        int status = page.answer().status();
        boolean mayHaveEnded = total >= 0 ? fetched >= total : last.size() < pageSize || status != 400;
        return !paging.isLedByServer() && mayHaveEnded && BEYOND_END.contains(status) ? null : page;
    }

    /** Returns whether the server sends the last page again. As many new rows as a page holds have the same effect, but the page after it then differs. */
    private boolean isRepetition(Page page, List<ObjectNode> last) throws InterruptedException {
        long[] keysOfLast = identities(last, config);
        if (last.isEmpty() || !Arrays.equals(keysOfLast, identities(reader.rowsOf(page), config))) {
            return false;
        }
        PageAddress further = paging.next(page.address(), page.envelope(), reader.rowsOf(page));
        List<ObjectNode> beyond = further == null ? last : reader.fetch(further).rows();
        return beyond != null && Arrays.equals(keysOfLast, identities(beyond, config));
    }

    /** Some APIs end their lists with this status, and others have it for a failure. After a short page, it is the end. */
    private void doubtNoContent(Page first, Page last, Page following) {
        List<ObjectNode> rows = reader.rowsOf(last);
        boolean isFull = last.equals(first)
                ? new LonePage(first.address(), first.envelope(), rows).isFull()
                : rows.size() >= reader.rowsOf(first).size();
        if (following.answer().status() == NO_CONTENT && isFull) {
            evidence.onNoContent();
        }
    }

    /** With a key, each row goes on once in any case. */
    private void doubtOverlap(List<ObjectNode> rows, List<ObjectNode> following) {
        if (config.rows.key().isEmpty() && !following.isEmpty() && rows.contains(following.get(0))) {
            evidence.doubt(
                    Code.INCOMPLETE_TARGET.of(
                            "Rows may be doubled, since a page begins with a row of the one before; name their key in {key.fields}."));
        }
    }

    private void doubtKey() throws InterruptedException {
        if (keys.mayHideRows(reader)) {
            evidence.doubt(
                    Code.INCOMPLETE_TARGET.of(
                            "Rows may be missing, since two pages have different rows with the same key; choose other {key.fields}."));
        }
    }

    private void doubtIgnoredParameter(LonePage page) {
        if (page.rows().size() > 1 || !evidence.names(page.hints().stream()).isEmpty()) {
            evidence.doubt(SinglePageCheck.doubt(Text.of("the API ignores the parameter ", paging.parameter())));
        }
    }

    private void requireEnd(Page last, boolean namesNext) {
        if (namesNext
                || (config.paging.kind() != Paging.Kind.NONE
                        && PagingSearch.promisesMore(last.envelope(), paging, entityTags.size()))) {
            throw Code.INCOMPLETE_TARGET.error(
                    "page {} tells of further rows, but the next page is missing or repeats an earlier one; describe the paging in {paging:}",
                    entityTags.size());
        }
    }

    private void readBackward() throws InterruptedException {
        List<PageAddress> addresses = List.copyOf(entityTags.keySet());
        if (addresses.size() < 2 || !paging.countsRows(addresses.get(1))) {
            return;
        }
        for (int i = addresses.size() - 2; i >= 0; i--) {
            Page page = reader.fetchIfChanged(addresses.get(i), requireNonNull(entityTags.get(addresses.get(i))));
            boolean hasGone = i > 0 && BEYOND_END.contains(page.answer().status());
            if (page.answer().status() != 304 && !hasGone) {
                judge(page);
                passOn(page);
            }
        }
    }

    private void passOn(Page page) throws InterruptedException {
        Map<Long, ObjectNode> ofPage = new HashMap<>();
        List<ObjectNode> fresh = new ArrayList<>();
        for (ObjectNode listed : reader.rowsOf(page)) {
            ObjectNode row = withParent(listed);
            long key = identity(row, config.rows.key());
            if (!row.equals(ofPage.computeIfAbsent(key, first -> row))) {
                throw Code.MISSING_KEY.error("two rows of one page have the same key; choose other {key.fields}");
            }
            if (config.rows.key().isEmpty() || keys.add(key, listed, page.address())) {
                fresh.add(row);
            }
        }
        out.accept(fresh);
    }

    private ObjectNode withParent(ObjectNode listed) {
        ObjectNode row = ofParent.isEmpty() ? listed : listed.objectNode().setAll(listed);
        ofParent.forEach((column, value) -> JsonTrees.add(row, column, value));
        return row;
    }

    /** Returns the hashes for the rows of a page, which lack their parent's columns. */
    static long[] identities(List<ObjectNode> rows, SourceConfig config) {
        List<String> key = ownKey(config);
        return rows.stream().mapToLong(row -> identity(row, key)).toArray();
    }

    /** Returns the hash of a row's key, or of all its values if it has none. */
    static long identity(ObjectNode row, List<String> key) {
        return SentRows.hash(
                !key.isEmpty() && key.stream().allMatch(row::hasNonNull)
                        ? key.stream().map(row::get).toList().toString()
                        : row.toString());
    }
}
