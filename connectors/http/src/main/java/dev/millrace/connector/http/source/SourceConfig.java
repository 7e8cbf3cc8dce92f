package dev.millrace.connector.http.source;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.connector.http.client.ClientConfig;
import dev.millrace.connector.http.client.Template;
import dev.millrace.connector.http.client.Urls;
import dev.millrace.connector.http.json.JsonTrees;
import dev.millrace.connector.http.json.RowConfig;
import dev.millrace.connector.http.json.SentRows;
import dev.millrace.connector.http.paging.PageAddress;
import dev.millrace.connector.http.paging.Paging;
import dev.millrace.connector.support.SettingException;
import dev.millrace.connector.support.SettingValues;
import dev.millrace.rows.HttpSecrets;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.jspecify.annotations.Nullable;

/** The checked settings of a source. Immutable. */
public final class SourceConfig {

    public static final String ROWS = "http.rows";
    public static final String METHOD = "http.method";
    public static final String BODY = "http.body";
    public static final String IGNORE = "http.ignore";
    public static final String PAGING = "http.paging.";
    public static final String CURSOR = "http.cursor.field";
    public static final String POLL_MS = "poll.interval.ms";

    /** Begins the settings of the listing that gives the values for this one's URL. */
    public static final String PARENT = "parent.";

    /** Begins the columns that have those values. */
    static final String PARENT_COLUMN = "parent_";

    /** The field of the request that takes the cursor. */
    static final String CURSOR_FIELD = "cursor";

    /** Internal: whether a listing that may lack rows fails, as for a verification. */
    public static final String NEEDS_WHOLE = "http.needs.whole";

    static final String SAMPLE_PAGES = "http.sample.pages";
    static final String RECHECK = "http.paging.recheck";
    static final String CHECK_TOTAL = "http.paging.check.total";
    static final String PAGES_MAX = "http.paging.max";
    static final String ROWS_MAX = "http.rows.max";
    static final String CURSOR_START = "http.cursor.start";
    static final String LOOKBACK = "http.cursor.lookback";
    static final String SKIP_MISSING = "http.skip.missing";

    private static final String KIND = "http.paging.type";
    private static final String FIELD = "http.paging.field";
    private static final String HEADER = "http.paging.header";
    private static final String PARAMETER = "http.paging.parameter";

    public final RowConfig rows;
    final AbstractConfig settings;
    final ClientConfig client;
    final Paging paging;
    final RequestTemplate request;

    /** The fields of the parent that the request has, by the columns that get their values. */
    final Map<String, String> parentColumns = new LinkedHashMap<>();

    final @Nullable SourceConfig parent;

    /** @throws org.apache.kafka.common.config.ConfigException in one line, when a setting is wrong */
    public SourceConfig(Map<String, ?> given) {
        settings = new AbstractConfig(definition(), given, false);
        client = new ClientConfig(settings);
        rows = new RowConfig(settings);
        paging = Paging.of(
                SettingValues.choice(settings, KIND, Paging.Kind.class),
                settings.getString(FIELD),
                settings.getString(HEADER),
                settings.getString(PARAMETER));
        boolean hasCursor = SettingValues.text(settings, CURSOR) != null;
        request = requestOf(settings, client.url());
        List<String> parentFields = request.fields().stream()
                .filter(field -> !(hasCursor && field.equals(CURSOR_FIELD)))
                .toList();
        parentFields.forEach(field -> parentColumns.put(PARENT_COLUMN + field.replace('.', '_'), field));
        Map<String, Object> ofParent = new HashMap<>(settings.originalsWithPrefix(PARENT));
        if (ofParent.isEmpty() && !parentFields.isEmpty()) {
            throw SettingException.of(
                    client.url().fields().contains(parentFields.get(0)) ? ClientConfig.URL : BODY,
                    "has the field {} in braces, which nothing fills; set {cursor:} or {parent:}",
                    parentFields.get(0));
        }
        if (!ofParent.isEmpty() && parentFields.isEmpty()) {
            throw SettingException.of(ClientConfig.URL, "has no field of its parent; write one in braces");
        }
        if (hasCursor && rows.isMirror()) {
            throw SettingException.of(CURSOR, "would hide rows from a mirror; remove it");
        }
        ofParent.put(RowConfig.TOPIC, rows.topic());
        parent = parentFields.isEmpty() ? null : new SourceConfig(ofParent);
    }

    private static RequestTemplate requestOf(AbstractConfig settings, Template url) {
        String body = SettingValues.text(settings, BODY);
        String method = Objects.requireNonNullElse(settings.getString(METHOD), body == null ? "GET" : "POST")
                .toUpperCase(Locale.ROOT);
        if (!method.equals("POST") && !(method.equals("GET") && body == null)) {
            throw SettingException.of(METHOD, "must be POST, or GET for a request without {http.body}");
        }
        try {
            if (body == null) {
                return new RequestTemplate(method, url, null);
            }
            if (JsonTrees.read(body) instanceof ObjectNode object) {
                return new RequestTemplate(method, url, object);
            }
            throw SettingException.of(BODY, "is no single object of JSON; write one, with its fields in braces");
        } catch (IOException mayQuoteASecret) {
            throw SettingException.of(
                    BODY, "is no valid JSON; put its names and texts in double quotes, each text on one line");
        }
    }

    /** Returns a hash of the settings that choose the rows. It stays when a secret changes. */
    String identity() {
        Map<String, String> parameters = new TreeMap<>(new PageAddress(client.base, request.body()).parameters());
        parameters.keySet().removeIf(HttpSecrets::isSecretName);
        return Long.toHexString(SentRows.hash(Arrays.asList(
                        Urls.origin(client.base) + client.base.getPath(),
                        parameters,
                        paging.kind().name() + " " + paging.place() + " " + paging.parameter(),
                        settings.getString(ROWS),
                        settings.getString(CURSOR_START),
                        parent == null ? null : parent.identity())
                .toString()));
    }

    public static ConfigDef definition() {
        return RowConfig.define(ClientConfig.definition())
                .define(
                        METHOD,
                        ConfigDef.Type.STRING,
                        null,
                        Importance.MEDIUM,
                        "GET or POST. By default, it is POST for a request with a body.")
                .define(
                        BODY,
                        ConfigDef.Type.STRING,
                        null,
                        Importance.MEDIUM,
                        "An object of JSON, for a search or a query of GraphQL. The paging adds its parameter there.")
                .define(
                        IGNORE,
                        ConfigDef.Type.LIST,
                        "",
                        Importance.MEDIUM,
                        "The fields of an answer that tell neither a failure nor a further page; * for all.")
                .defineInternal(NEEDS_WHOLE, ConfigDef.Type.BOOLEAN, false, Importance.LOW)
                .define(
                        ROWS,
                        ConfigDef.Type.STRING,
                        null,
                        Importance.MEDIUM,
                        "The path of the rows in an answer, such as data.items; data.* for the values of an object; a dot for the whole answer.")
                .define(
                        KIND,
                        ConfigDef.Type.STRING,
                        "auto",
                        ConfigDef.ValidString.in("auto", "link", "cursor", "after", "offset", "page", "none"),
                        Importance.MEDIUM,
                        "The kind of paging: auto, link, cursor, after, offset, page or none.")
                .define(
                        FIELD,
                        ConfigDef.Type.STRING,
                        "",
                        Importance.MEDIUM,
                        "The path of the next link or cursor in an answer; for after, the field of the last row.")
                .define(
                        HEADER,
                        ConfigDef.Type.STRING,
                        "",
                        Importance.MEDIUM,
                        "The header with the next link or cursor.")
                .define(
                        PARAMETER,
                        ConfigDef.Type.STRING,
                        "",
                        Importance.MEDIUM,
                        "The query's parameter for the cursor, offset or page.")
                .define(
                        RECHECK,
                        ConfigDef.Type.BOOLEAN,
                        true,
                        Importance.LOW,
                        "Whether numbered pages are read a second time, to find rows that have moved.")
                .define(
                        CHECK_TOTAL,
                        ConfigDef.Type.BOOLEAN,
                        true,
                        Importance.LOW,
                        "Whether a listing fails if it has fewer rows than its answers tell.")
                .define(
                        PAGES_MAX,
                        ConfigDef.Type.INT,
                        100_000,
                        ConfigDef.Range.atLeast(1),
                        Importance.LOW,
                        "The most pages of a listing.")
                .define(
                        ROWS_MAX,
                        ConfigDef.Type.INT,
                        1_000_000,
                        ConfigDef.Range.between(1, 100_000_000),
                        Importance.LOW,
                        "The most rows of a listing. Each takes about 180 bytes of the heap.")
                .define(
                        CURSOR,
                        ConfigDef.Type.STRING,
                        null,
                        Importance.MEDIUM,
                        "The field that grows when a row changes: a time in ISO 8601, or a number.")
                .define(
                        CURSOR_START,
                        ConfigDef.Type.STRING,
                        null,
                        Importance.MEDIUM,
                        "The cursor for the first listing. By default, its parameter is left out.")
                .define(
                        LOOKBACK,
                        ConfigDef.Type.INT,
                        60,
                        ConfigDef.Range.atLeast(0),
                        Importance.MEDIUM,
                        "The seconds before the newest cursor at which the next listing begins; for a counter, that many steps.")
                .define(
                        POLL_MS,
                        ConfigDef.Type.LONG,
                        -1L,
                        ConfigDef.Range.atLeast(-1),
                        Importance.MEDIUM,
                        "The pause between two listings, in milliseconds; -1 lists once.")
                .define(
                        SKIP_MISSING,
                        ConfigDef.Type.BOOLEAN,
                        false,
                        Importance.LOW,
                        "Whether a parent has no children if it lacks a value for the request, or gets the status 404 or 410.")
                .define(
                        SAMPLE_PAGES,
                        ConfigDef.Type.INT,
                        5,
                        ConfigDef.Range.atLeast(1),
                        Importance.LOW,
                        "The pages that show the columns before a run.");
    }
}
