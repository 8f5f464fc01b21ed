package dev.hypha.transport;

class PlainResumptionTest extends ResumptionContract {}
