package dev.hypha.spi.internal;

/// Marks a checkpoint store whose requests cost money, so that an idle job sends it none.
public interface ChargedStore {}
