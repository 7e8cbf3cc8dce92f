package dev.millrace.broker.network;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.utils.ImplicitLinkedHashCollection;

/**
 * Finds the first error in a response of any API: that of the whole, or of a topic, partition or group in it. Kafka's
 * generated messages have no common method for this, but common names of fields. Any thread.
 */
final class ResponseErrors {

    private static final ClassValue<ResponseErrors> OF_TYPE = new ClassValue<>() {
        @Override
        protected ResponseErrors computeValue(Class<?> type) {
            return new ResponseErrors(type);
        }
    };

    private final List<Field> codes = new ArrayList<>();
    private final List<Field> parts = new ArrayList<>();

    private ResponseErrors(Class<?> type) {
        for (Field field : type.getDeclaredFields()) {
            if (field.getType() == short.class
                    && (field.getName().equals("errorCode") || field.getName().endsWith("ErrorCode"))) {
                field.setAccessible(true);
                codes.add(field);
            } else if (!Modifier.isStatic(field.getModifiers()) && holdsMessages(field)) {
                field.setAccessible(true);
                parts.add(field);
            }
        }
    }

    private static boolean holdsMessages(Field field) {
        return ImplicitLinkedHashCollection.class.isAssignableFrom(field.getType())
                || (field.getGenericType() instanceof ParameterizedType list
                        && list.getActualTypeArguments()[0] instanceof Class<?> element
                        && Message.class.isAssignableFrom(element));
    }

    /** Returns the error's code, or 0. */
    static short first(Object message) {
        // Reflection is too slow for the responses about records.
        if (message instanceof ProduceResponseData produced) {
            return first(produced);
        }
        if (message instanceof FetchResponseData fetched) {
            return first(fetched);
        }
        try {
            return OF_TYPE.get(message.getClass()).firstIn(message);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("The fields of " + message.getClass() + " can't be read", e);
        }
    }

    private static short first(ProduceResponseData response) {
        for (ProduceResponseData.TopicProduceResponse topic : response.responses()) {
            for (ProduceResponseData.PartitionProduceResponse partition : topic.partitionResponses()) {
                if (partition.errorCode() != 0) {
                    return partition.errorCode();
                }
            }
        }
        return 0;
    }

    private static short first(FetchResponseData response) {
        for (FetchResponseData.FetchableTopicResponse topic : response.responses()) {
            for (FetchResponseData.PartitionData partition : topic.partitions()) {
                if (partition.errorCode() != 0) {
                    return partition.errorCode();
                }
            }
        }
        return response.errorCode();
    }

    private short firstIn(Object message) throws IllegalAccessException {
        short code = 0;
        for (int i = 0; i < codes.size() && code == 0; i++) {
            code = codes.get(i).getShort(message);
        }
        for (int i = 0; i < parts.size() && code == 0; i++) {
            if (parts.get(i).get(message) instanceof Collection<?> children && !children.isEmpty()) {
                code = firstAmong(children);
            }
        }
        return code;
    }

    private static short firstAmong(Collection<?> messages) {
        for (Object message : messages) {
            short code = first(message);
            if (code != 0) {
                return code;
            }
        }
        return 0;
    }
}
