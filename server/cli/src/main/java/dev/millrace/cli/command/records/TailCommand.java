package dev.millrace.cli.command.records;

import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.operations.records.format.Codecs;
import dev.millrace.operations.records.format.RecordDecoder;
import dev.millrace.operations.records.read.RecordFilter;
import dev.millrace.operations.records.read.Scan;
import dev.millrace.operations.records.read.Start;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.commons.cli.OptionGroup;
import org.apache.commons.cli.Options;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** {@code millrace tail}: prints the records of a topic. */
public final class TailCommand extends Command {

    private static final int LAST = 10;
    private static final int PAGE_SIZE = 5_000;

    public TailCommand() {
        super(
                "tail",
                "TOPIC",
                "Prints the last records of a topic, follows it, or searches it. Decodes Avro, Protobuf, JSON, text and numbers.");
        needs(ResourceType.TOPIC, AclOperation.READ);
    }

    @Override
    public Options options() {
        Options options = new Options()
                .addOptionGroup(
                        new OptionGroup()
                                .addOption(Command.valued(
                                        'n',
                                        "last",
                                        "COUNT",
                                        "Start with the last records that match. Default: " + LAST + "."))
                                .addOption(Command.flag("from-beginning", "Start with the oldest record."))
                                .addOption(Command.valued(
                                        'o', "from-offset", "OFFSET", "Start at this offset in each partition."))
                                .addOption(
                                        Command.valued(
                                                "from-time",
                                                "TIME",
                                                "Start at a time, such as 2026-03-01T12:00:00Z, a local time or date, or an age such as 15m or 7d.")))
                .addOption(Command.flag('f', "follow", "Go on with new records."))
                .addOption(Command.valued("limit", "COUNT", "End after this many records."))
                .addOption(Command.valued('p', "partition", "NUMBER", "Read only this partition."))
                .addOption(Command.valued(
                        'k', "key", "KEY", "Only the records with this key: as shown, or the value of its only field."))
                .addOption(Command.valued(
                        "filter", "CEL", "Only the records for which this holds, such as 'value.amount > 100'."))
                .addOption(Command.flag("uncommitted", "Also the records of open and aborted transactions."))
                .addOption(Command.output("json prints JSON Lines, which produce reads."));
        return TopicAccess.addOptions(options);
    }

    @Override
    public int execute(Invocation invocation) throws Exception {
        String topic = invocation.requiredArgument("TOPIC");
        boolean json = invocation.wantsJson();
        boolean follows = invocation.has("follow");
        Integer partition = invocation.number("partition", 0).orElse(null);
        Optional<Integer> limit = invocation.number("limit", 1);
        int last = invocation
                .number("last", 0)
                .orElse(limit.map(count -> follows ? Math.min(count, LAST) : count)
                        .orElse(LAST));
        Start start = StartOptions.of(invocation);
        var access = new TopicAccess(invocation);
        try (var codecs = new Codecs(access.registrySettings())) {
            RecordDecoder decoder = codecs.decoder(access.keyFormat(), access.valueFormat());
            Predicate<ConsumerRecord<byte[], byte[]>> filter = RecordFilter.of(
                    invocation.value("key").orElse(null),
                    invocation.value("filter").orElse(null),
                    decoder,
                    codecs);
            // A partition that is followed may reach the offset later.
            long offsetMin = start instanceof Start.AtOffset at ? at.offset() : 0;
            var query = new Scan.Query(
                    topic,
                    partition,
                    record -> record.offset() >= offsetMin && filter.test(record),
                    start instanceof Start.Newest && !follows ? Math.max(1, Math.min(last, PAGE_SIZE)) : PAGE_SIZE);
            var output = new RecordOutput(
                    invocation.out(), decoder, json, limit.map(Long::valueOf).orElse(Long.MAX_VALUE));
            return access.withConsumer(invocation.has("uncommitted"), consumer -> {
                new Tail(consumer, query, output, new TailNotes(invocation::progress)).run(start, last, follows);
                return 0;
            });
        }
    }
}
