package dev.millrace.pipeline.testing;

import dev.millrace.pipeline.Hints;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.pipeline.plan.Plan;
import dev.millrace.pipeline.plan.PlannedJob;
import dev.millrace.sql.plan.QueryPlan;
import dev.millrace.sql.plan.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A test of a job.
 *
 * @param where its file and line
 * @param input in the order of processing
 * @param error a part of the message with which the job should fail; null if it should not
 */
record JobCase(
        String name,
        String where,
        String job,
        List<Input> input,
        List<ExpectedTopic> expected,
        @Nullable String error) {

    private static final String EXPECT = "expect";
    private static final String EXPECT_TABLE = "expect.table";
    private static final String EXPECT_ERROR = "expect.error";
    private static final List<String> PARTS =
            List.of("key", "key.schema", "value", "value.schema", "timestamp", "headers");

    /** An input record, with its parts by name. */
    record Input(String topic, String where, Map<String, TestNode> parts) {}

    static JobCase read(TestNode test, Plan plan) {
        Map<String, TestNode> keys = test.map(List.of("name", "job", "input", EXPECT, EXPECT_TABLE, EXPECT_ERROR));
        TestNode job = test.required("job");
        PlannedJob planned = plan.jobs().get(job.text());
        if (planned == null) {
            throw job.error("no job '" + job.text() + "'"
                    + Hints.didYouMean(job.text(), plan.declaration().jobs()) + ": name one under jobs:");
        }
        List<ExpectedTopic> expected = new ArrayList<>();
        keys.forEach((key, topics) -> {
            if (key.equals(EXPECT) || key.equals(EXPECT_TABLE)) {
                topics.map()
                        .forEach((topic, records) ->
                                expected.add(ExpectedTopic.read(topic, records, key.equals(EXPECT_TABLE))));
            }
        });
        TestNode error = keys.get(EXPECT_ERROR);
        if (expected.isEmpty() == (error == null)) {
            throw test.error("a test of a job needs topics under expect or expect.table, or else expect.error");
        }
        return new JobCase(
                test.required("name").text(),
                test.where(),
                job.text(),
                withKeys(
                        input(test.required("input"), planned.inspection().topics()),
                        planned.query().map(QueryPlan::tables).orElse(List.of())),
                expected,
                error == null ? null : error.text());
    }

    /** Gives the rows of a query's tables the keys that their source would. */
    private static List<Input> withKeys(List<Input> input, List<Table> tables) {
        for (Table table : tables) {
            for (Input record : input) {
                TestNode row = record.parts().get("value");
                if (table.changing()
                        && !table.key().isEmpty()
                        && record.topic().equals(table.topic())
                        && row != null
                        && row.isMap()) {
                    record.parts().computeIfAbsent("key", absent -> row.select(table.key()));
                }
            }
        }
        return input;
    }

    /** Returns the records of a test's input, as they are listed. */
    static List<Input> input(TestNode input) {
        return input(input, (topic, place) -> topic);
    }

    private static List<Input> input(TestNode input, JobTopics topics) {
        List<Input> records = input(input, (topic, place) -> inputTopic(topic, place, topics));
        if (!input.isList()) {
            // A finite run reads tables first too.
            records.sort(Comparator.comparing(record -> !topics.tables().contains(record.topic())
                    && !topics.global().contains(record.topic())));
        }
        return records;
    }

    private static List<Input> input(TestNode input, BiFunction<String, TestNode, String> checked) {
        List<Input> records = new ArrayList<>();
        if (input.isList()) {
            List<String> withTopic =
                    Stream.concat(Stream.of("topic"), PARTS.stream()).toList();
            for (TestNode record : input.list()) {
                Map<String, TestNode> parts = record.map(withTopic);
                records.add(new Input(checked.apply(record.required("topic").text(), record), record.where(), parts));
            }
            return records;
        }
        input.map()
                .forEach((topic, list) -> list.list()
                        .forEach(record ->
                                records.add(new Input(checked.apply(topic, list), record.where(), record.map(PARTS)))));
        return records;
    }

    private static String inputTopic(String topic, TestNode place, JobTopics topics) {
        Set<String> known = new TreeSet<>(topics.inputs());
        known.addAll(topics.global());
        if (!known.contains(topic) && !topics.reads(topic)) {
            throw place.error("the job reads no topic '" + topic + "'" + Hints.didYouMean(topic, known)
                    + ": choose among " + String.join(", ", known));
        }
        return topic;
    }
}
