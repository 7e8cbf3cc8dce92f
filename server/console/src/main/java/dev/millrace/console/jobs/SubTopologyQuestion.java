package dev.millrace.console.jobs;

import dev.millrace.console.ConsoleContext;
import dev.millrace.console.peers.Question;
import dev.millrace.pipeline.job.JobTask;
import dev.millrace.pipeline.job.JobView;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Asks a worker which sub-topologies of a job read some topics. */
public record SubTopologyQuestion(String job, Set<String> topics) implements Question<SubTopologyQuestion.Answer> {

    /** @param byTopic empty if no instance has started there */
    public record Answer(Map<String, Integer> byTopic) {}

    @Override
    public Class<Answer> answerType() {
        return Answer.class;
    }

    @Override
    public Answer answer(ConsoleContext here) {
        Optional<JobView> view = LocalJob.find(here.worker(), job).anyLocal().map(JobTask::view);
        Map<String, Integer> byTopic = new HashMap<>();
        for (String topic : topics) {
            view.flatMap(known -> known.subTopologyOf(topic)).ifPresent(number -> byTopic.put(topic, number));
        }
        return new Answer(byTopic);
    }
}
