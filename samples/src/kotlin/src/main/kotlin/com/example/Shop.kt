package com.example

import dev.hypha.annotations.DistributedFunction
import dev.hypha.local.LocalRuntime

data class Line(val article: String, val count: Int = 1, val note: String? = null)
data class Bill(val cents: Long, val lines: List<Line>, val payments: List<Payment>)

sealed interface Payment
data class Card(val digits: String) : Payment
data object Cash : Payment

object Shop {
    @JvmStatic
    @DistributedFunction(idempotent = true)
    fun bill(lines: List<Line>, payments: List<Payment>) = Bill(lines.sumOf { 21L * it.count }, lines, payments)
}

fun main() = LocalRuntime.start().use { runtime ->
    println(runtime.spawn(ShopCalls.bill(listOf(Line("tea", 2)), listOf(Card("1234"), Cash))).join())
}
