package dev.millrace.streams.kafka.node;

import java.util.function.LongConsumer;
import org.apache.kafka.streams.errors.ProcessingExceptionHandler;
import org.apache.kafka.streams.errors.TaskMigratedException;
import org.apache.kafka.streams.errors.internals.FailedProcessingException;
import org.apache.kafka.streams.processor.Punctuator;
import org.apache.kafka.streams.processor.internals.ProcessorNode;

/** Runs a punctuator as its node, and passes a failure to the application's handler. */
record NodePunctuation(
        NodeContext context, ProcessorNode<?, ?, ?, ?> node, Punctuator punctuator, ProcessingExceptionHandler handler)
        implements LongConsumer {

    @Override
    public void accept(long timeMs) {
        context.enter(node, timeMs);
        long startNs = System.nanoTime();
        try {
            punctuateWithHandler(timeMs);
        } catch (RuntimeException e) {
            throw NodeFailures.toEngine(e, context.taskId(), "punctuating " + node.name());
        } finally {
            context.setCurrentNode(null);
            context.activity.onPunctuated(System.nanoTime() - startNs);
        }
    }

    private void punctuateWithHandler(long timeMs) {
        try {
            punctuator.punctuate(timeMs);
        } catch (FailedProcessingException | TaskMigratedException e) {
            throw e;
        } catch (Exception e) {
            var response = handler.handleError(context.errorContext(node.name()), null, e);
            response.deadLetterQueueRecords().forEach(context.output::sendDeadLetter);
            if (response.result() == ProcessingExceptionHandler.Result.FAIL) {
                throw new FailedProcessingException(node.name(), e);
            }
            context.dropped.record();
        }
    }
}
