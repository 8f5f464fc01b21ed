package dev.hypha.coordination;

/// The events of a topic that one node has published. At every moment `published = delivered + dropped + waiting`.
///
/// @param topic the topic's name
/// @param published the copies of events: one for each chosen subscriber, and one if there was none
/// @param delivered the copies that subscribers have processed and confirmed
/// @param dropped the copies that had no subscriber, had no room, or were not confirmed before the subscriber left
/// @param waiting the copies that are on their way, or in a subscriber's queue
public record TopicStatistics(String topic, long published, long delivered, long dropped, long waiting) {}
