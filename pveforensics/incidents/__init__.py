"""Decides each incident once: its findings, main failure, cause, guest outages, status, impact and rank.

Later stages select among the incidents and put them into words. Every claim needs positive evidence. Without that, the
answer is "unknown".
"""
