package dev.millrace.connector.http.source;

import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.connector.http.client.Answer;
import dev.millrace.connector.http.client.ApiClient;
import dev.millrace.connector.http.client.Request;
import dev.millrace.connector.http.json.JsonTrees;
import dev.millrace.connector.http.paging.Envelope;
import dev.millrace.connector.http.paging.PageAddress;
import dev.millrace.connector.http.paging.RowFinder;
import dev.millrace.connector.support.SettingValues;
import dev.millrace.rows.contract.problem.Code;
import java.io.EOFException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Requests the pages of one list, and finds their rows. */
final class PageReader {

    /** @param rows null if the answer has no list of rows, or tells a failure */
    record Page(
            PageAddress address,
            Answer answer,
            Envelope envelope,
            @Nullable List<ObjectNode> rows) {}

    private final SourceConfig config;
    private final ApiClient client;
    private final RowFinder finder;

    /** @param key the key's fields that the answers have */
    PageReader(SourceConfig config, ApiClient client, List<String> key) {
        this.config = config;
        this.client = client;
        this.finder = new RowFinder(SettingValues.text(config.settings, SourceConfig.ROWS), key);
    }

    Page fetch(PageAddress address) throws InterruptedException {
        return fetchIfChanged(address, "");
    }

    /** @param entityTag of an earlier answer, or empty. A server would refuse a POST with it */
    Page fetchIfChanged(PageAddress address, String entityTag) throws InterruptedException {
        Request request = requestFor(address);
        boolean asks = !entityTag.isEmpty() && request.method().equals("GET");
        return client.send(
                asks ? request.withHeader("If-None-Match", entityTag) : request, answer -> pageOf(address, answer));
    }

    /** Gives up after a few attempts, since a server may fail at a parameter that it does not know. */
    Page attempt(PageAddress address) throws InterruptedException {
        return client.attempt(requestFor(address), answer -> pageOf(address, answer));
    }

    private Request requestFor(PageAddress address) {
        Map<String, String> headers = config.client.headers();
        if (address.body() != null) {
            headers.putIfAbsent("Content-Type", "application/json");
        }
        return new Request(
                config.request.method(),
                address.url(),
                headers,
                address.body() == null ? null : address.body().toString());
    }

    private Page pageOf(PageAddress address, Answer answer) throws IOException {
        JsonNode body = answer.isSuccess() ? finder.withRowsAsList(bodyOf(answer)) : MissingNode.getInstance();
        var envelope = new Envelope(answer, body);
        List<ObjectNode> rows = answer.isSuccess() ? finder.rowsOf(envelope) : null;
        if (rows == null && answer.isUnfinished()) {
            throw new IOException("its answer is not ready, " + client.excerpt(answer));
        }
        return new Page(address, answer, envelope, rows);
    }

    private static JsonNode bodyOf(Answer answer) throws IOException {
        if (answer.isGarbled()) {
            throw Code.BAD_ROW.error(
                    "an answer is not in UTF-8, and names no other charset; correct the service, or its header Content-Type");
        }
        if (answer.status() != 204 && answer.body().isBlank()) {
            throw new EOFException("its answer is empty");
        }
        try {
            return answer.body().matches("(?s)[\\s\\ufeff]*+([\\[{].*)?")
                    ? JsonTrees.read(answer.body())
                    : MissingNode.getInstance();
        } catch (StreamConstraintsException e) {
            throw Code.ROW_TOO_LARGE
                    .of(
                            "an answer is too deep, or has too many values for the heap; ask for smaller pages in {http.url}")
                    .toException(e);
        }
    }

    /** Returns whether the last answer was a single row. */
    boolean isOneRow() {
        return finder.isOneRow();
    }

    /** See {@link RowFinder#otherLists}. */
    List<String> otherLists() {
        return finder.otherLists();
    }

    /** Fails for an answer without a list of rows. */
    List<ObjectNode> rowsOf(Page page) {
        if (!page.answer.isSuccess()) {
            throw client.refusal(page.answer);
        }
        if (page.rows == null) {
            throw Code.INVALID_SETTING.error(
                    "an answer tells a failure, or has no list of rows in JSON ({}); check {http.url}, or name the place of the rows in {http.rows}",
                    excerpt(page));
        }
        return page.rows;
    }

    String excerpt(Page page) {
        return client.excerpt(page.answer);
    }
}
