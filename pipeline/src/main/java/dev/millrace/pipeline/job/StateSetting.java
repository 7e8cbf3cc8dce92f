package dev.millrace.pipeline.job;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.connect.worker.answer.StateForecast;
import dev.millrace.connect.worker.answer.StateForecast.Fate;
import dev.millrace.sql.plan.LongSettings;
import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.evolution.Continuation;
import dev.millrace.streams.evolution.StateOutline;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The setting {@value #NAME}, which has a job's {@link StateOutline} as JSON. With it, a worker applies the job's own rule for changed
 * topologies before the job is deployed, and without its code. Its member {@value #RECORDS} lets the worker compare
 * the job's records with the tables of sources and sinks; workers of earlier releases ignore it. Stateless.
 */
public final class StateSetting {

    public static final String NAME = "job.state";

    private static final String RECORDS = "records";

    private static final ObjectMapper JSON = new ObjectMapper()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);

    private StateSetting() {}

    /** Returns the setting's value. */
    public static String of(StateOutline outline, JobRecords records) {
        ObjectNode value = JSON.valueToTree(outline);
        return LongSettings.pack(
                (records.equals(JobRecords.UNKNOWN) ? value : value.set(RECORDS, JSON.valueToTree(records)))
                        .toString());
    }

    /** Returns the setting's JSON; an empty object without one. */
    public static String jsonIn(Map<String, String> config) {
        return LongSettings.unpack(config.getOrDefault(NAME, "{}"));
    }

    static JobRecords records(Map<String, String> config) {
        try {
            JsonNode records = JSON.readTree(jsonIn(config)).path(RECORDS);
            return records.isObject() ? JSON.treeToValue(records, JobRecords.class) : JobRecords.UNKNOWN;
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(NAME + " is not usable", e);
        }
    }

    /** Compares a config with the job's last start. */
    static StateForecast forecast(Map<String, String> config, Function<StateOutline, Continuation> lastStart) {
        if (config.get(NAME) == null) {
            return StateForecast.NONE;
        }
        try {
            StateOutline outline = JSON.readValue(jsonIn(config), StateOutline.class);
            return outline != null && outline.applicationId().equals(config.get(JobConnector.APPLICATION_ID))
                    ? forecast(lastStart.apply(outline))
                    : unusable();
        } catch (JsonProcessingException e) {
            return unusable();
        } catch (TopologyException e) {
            return new StateForecast(List.of(), List.of(refusal(e)), List.of());
        }
    }

    private static StateForecast forecast(Continuation continuation) {
        List<StateForecast.Topic> topics = new ArrayList<>();
        continuation
                .roles()
                .forEach(role -> topics.add(new StateForecast.Topic(
                        role.name(), role.topic(), continuation.continues(role) ? Fate.KEPT : Fate.NEW)));
        continuation.leftBehind().forEach(topic -> topics.add(new StateForecast.Topic(topic, topic, Fate.LEFT_BEHIND)));
        try {
            continuation.check();
        } catch (TopologyException e) {
            return new StateForecast(topics, List.of(refusal(e)), List.of());
        }
        List<String> empty = continuation.leftWithoutConsent();
        return new StateForecast(
                topics,
                List.of(),
                empty.isEmpty()
                        ? List.of()
                        : List.of(
                                "the job refuses to start if a topic that it leaves behind gets records before the change: to agree, set "
                                        + StateOutline.DISCARD_SETTING + "=" + String.join(",", empty)
                                        + " in the job's config"));
    }

    static StateOutline outlineIn(Map<String, String> config) {
        try {
            return JSON.readValue(jsonIn(config), StateOutline.class);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(NAME + " is not usable", e);
        }
    }

    /** Adds topics to those that a config agrees to leave behind. Its setting has to be usable. */
    static Map<String, String> discarding(Map<String, String> config, List<String> topics) {
        StateOutline outline = outlineIn(config);
        List<String> discard = Stream.concat(outline.discard().stream(), topics.stream())
                .distinct()
                .toList();
        Map<String, String> changed = new HashMap<>(config);
        changed.put(JobConnector.CONFIG_PREFIX + StateOutline.DISCARD_SETTING, String.join(",", discard));
        changed.put(
                NAME,
                of(
                        new StateOutline(
                                outline.applicationId(),
                                outline.roles(),
                                outline.aggregates(),
                                outline.keep(),
                                discard),
                        records(config)));
        return changed;
    }

    private static String refusal(TopologyException cause) {
        return "the job would refuse to start. " + cause.getMessage();
    }

    private static StateForecast unusable() {
        return StateForecast.unknown(NAME + " does not describe this job; deploy the job from its pipeline file");
    }
}
