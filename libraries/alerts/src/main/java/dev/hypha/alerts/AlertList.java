package dev.hypha.alerts;

import java.util.List;

/// The answer of `GET /alerts`.
///
/// @param alerts the open ones first, each kind with the latest first
/// @param total how many match, also beyond the limit
/// @param series how many series are watched
/// @param sends whether this console has receivers, and is the one that sends to them
/// @param problems what keeps alerts from being raised, stored or sent
public record AlertList(List<Alert> alerts, int total, int series, boolean sends, List<String> problems) {}
