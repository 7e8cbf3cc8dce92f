package dev.millrace.connector.elasticsearch.sink;

import dev.millrace.connector.elasticsearch.sink.DeliveredOffsets.Delivery;
import dev.millrace.connector.elasticsearch.sink.document.Change;

/**
 * A change that is ready to be sent.
 *
 * @param json empty for a deletion
 */
record Document(Delivery delivery, byte[] json) {

    Change change() {
        return delivery.change();
    }
}
