package dev.millrace.broker.request.record;

import dev.millrace.broker.log.segment.LogSlice;
import dev.millrace.broker.partition.Traffic;
import dev.millrace.broker.partition.Traffic.Count;
import java.util.List;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;

/** Counts an answered fetch in the traffic of a topic. As in Kafka, each partition counts as a request. */
final class FetchTraffic {

    private FetchTraffic() {}

    /**
     * @param answers in the order of {@code wanted}
     * @param toConsumer false for a follower, whose records don't count
     */
    static void count(Traffic traffic, List<FetchPartition> wanted, List<PartitionData> answers, boolean toConsumer) {
        long failed = 0;
        long bytes = 0;
        long records = 0;
        for (int i = 0; i < answers.size(); i++) {
            PartitionData answer = answers.get(i);
            if (answer.errorCode() != 0) {
                failed++;
            } else if (toConsumer && answer.records() instanceof LogSlice slice) {
                bytes += slice.sizeInBytes();
                records += slice.nextOffset() - wanted.get(i).fetchOffset();
            }
        }
        traffic.add(Count.FETCH_REQUESTS, answers.size());
        traffic.add(Count.FAILED_FETCH_REQUESTS, failed);
        traffic.add(Count.BYTES_OUT, bytes);
        traffic.add(Count.RECORDS_OUT, records);
    }
}
