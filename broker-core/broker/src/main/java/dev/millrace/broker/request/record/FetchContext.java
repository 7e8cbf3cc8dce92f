package dev.millrace.broker.request.record;

import java.util.List;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchRequest;

/** Decides which partitions a fetch request reads, and which of the results the response includes. */
sealed interface FetchContext {

    List<FetchTopic> partitionsToFetch();

    /** Reduces the response for all partitions to what this client needs. Call once. */
    void finish(FetchResponseData answer);

    /** Returns the empty response for a throttled client. */
    default FetchResponseData throttled() {
        return new FetchResponseData();
    }

    /** A request without a session. */
    record Sessionless(FetchRequest request) implements FetchContext {
        @Override
        public List<FetchTopic> partitionsToFetch() {
            return request.data().topics();
        }

        @Override
        public void finish(FetchResponseData answer) {
            // The response has all partitions.
        }
    }

    /** The first request of a session. */
    record Full(FetchRequest request, FetchSession.Owner owner, FetchSessions sessions, long nowMs)
            implements FetchContext {
        @Override
        public List<FetchTopic> partitionsToFetch() {
            return request.data().topics();
        }

        @Override
        public void finish(FetchResponseData answer) {
            answer.setSessionId(sessions.create(request, owner, answer, nowMs));
        }
    }

    /** A request in an existing session. */
    record Incremental(FetchSession session) implements FetchContext {
        @Override
        public List<FetchTopic> partitionsToFetch() {
            return session.partitionsToFetch();
        }

        @Override
        public void finish(FetchResponseData answer) {
            session.removeUnchanged(answer);
        }

        @Override
        public FetchResponseData throttled() {
            return new FetchResponseData().setSessionId(session.id());
        }
    }

    /** A request with an unknown session id or an unexpected session epoch. */
    record SessionError(Errors error) implements FetchContext {
        @Override
        public List<FetchTopic> partitionsToFetch() {
            return List.of();
        }

        @Override
        public void finish(FetchResponseData answer) {
            answer.setErrorCode(error.code());
        }
    }
}
