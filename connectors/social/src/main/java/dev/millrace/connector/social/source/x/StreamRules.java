package dev.millrace.connector.social.source.x;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.connector.social.source.feed.DisconnectException;
import dev.millrace.connector.social.source.http.ApiClient;
import dev.millrace.rows.contract.problem.Code;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The connector's rules. X stores rules per app, so the connector marks its own with a tag and never deletes others.
 *
 * @param values the wanted rules
 */
public record StreamRules(String tag, List<String> values) {

    /** Adds the missing rules, and deletes the connector's obsolete ones. */
    void apply(ApiClient client, String url) throws DisconnectException, InterruptedException {
        Set<String> missing = new LinkedHashSet<>(values);
        List<String> obsolete = new ArrayList<>();
        List<JsonNode> existing = list(client, url);
        for (JsonNode rule : existing) {
            if (!missing.remove(rule.path("value").asText())
                    && rule.path("tag").asText().equals(tag)) {
                obsolete.add(rule.path("id").asText());
            }
        }
        if (values.isEmpty() && obsolete.size() == existing.size()) {
            throw Code.INVALID_SETTING.error(
                    "{x.rules} is empty and the app has no other rules: set it to a rule such as '#java -is:retweet'");
        }
        // Deleting comes first, because a plan allows only so many rules.
        if (!obsolete.isEmpty()) {
            change(client, url, Map.of("delete", Map.of("ids", obsolete)));
        }
        if (!missing.isEmpty()) {
            change(
                    client,
                    url,
                    Map.of(
                            "add",
                            missing.stream()
                                    .map(value -> Map.of("value", value, "tag", tag))
                                    .toList()));
        }
    }

    private static List<JsonNode> list(ApiClient client, String url) throws DisconnectException, InterruptedException {
        List<JsonNode> rules = new ArrayList<>();
        Set<String> visited = new HashSet<>();
        // The last page has an empty token, like the first.
        String next = "";
        while (visited.add(next)) {
            JsonNode page = client.get(
                    next.isEmpty()
                            ? url
                            : url + "?pagination_token=" + URLEncoder.encode(next, StandardCharsets.UTF_8));
            page.path("data").forEach(rules::add);
            next = page.at("/meta/next_token").asText("");
        }
        return rules;
    }

    private static void change(ApiClient client, String url, Map<String, ?> change)
            throws DisconnectException, InterruptedException {
        // X reports a refused rule in a successful response.
        for (JsonNode error : client.post(url, change).path("errors")) {
            String title = error.path("title").asText(error.toString());
            if (!title.equals("DuplicateRule")) {
                throw Code.INVALID_SETTING.error(
                        "X refuses the rule '{}' ({}): correct {x.rules}",
                        client.quote(error.path("value").asText()),
                        client.quote(error.at("/details/0").asText(title)));
            }
        }
    }
}
